@param dev.pghaadvisor.bundle.Cluster cluster
@if(cluster.single())
### Reboot the server

A reboot closes every session. Afterwards, PostgreSQL starts by itself.

### Restart PostgreSQL

A restart closes every session.

    hactl restart ${cluster.name()}
@else
### Reboot a host

Work on one host at a time. The same steps apply when you upgrade or shut down a host.

1. If the host is the leader, [switch over](#switch-over). If you stop the leader without a switchover, its shutdown checkpoint might take longer than the ttl of ${cluster.plan().patroni().ttl()} s. Another member then takes over ${cluster.plan().synchronous().on() ? "as if the host had failed" : "and any changes it hasn't received are lost"}.
2. Reboot the host.${cluster.plan().shape().holdsClients() ? " Sessions that its PgBouncer still relays after a switchover drop once." : ""}@if(!cluster.direct()) If the host runs HAProxy, all sessions that pass through it drop.@if(cluster.keepalived()) Only the host with the VIP has such sessions: check with `ip address show to ${cluster.plan().inventory().vip().address().toString()}`. A switchover doesn't move the VIP, and moving it always drops its sessions.@endif@endif
3. Before moving on, run `pg-ha-cluster healthy` on a database host@if(cluster.existingEtcd()). Continue only when it reports no problem.@else and `${cluster.etcdctlByName()} endpoint health --cluster` on an etcd host. Continue only when neither command reports a problem.@endif

### Restart PostgreSQL

A restart closes that member's sessions, so [switch over](#switch-over) before you restart the leader.

    hactl restart ${cluster.name()} HOST

On the leader, `systemctl restart patroni` also stops PostgreSQL and drops every session.
@endif
