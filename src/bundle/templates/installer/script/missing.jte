@import dev.pghaadvisor.plan.shape.Platform
@param dev.pghaadvisor.bundle.Cluster cluster
## What the Ansible zip adds

The timeouts, health checks, TLS and replication are the same${cluster.addOns().pooled() ? ", except for the pooler's checks" : ""}. The report's verdicts and forecasts are for these files alone.

| the Ansible zip adds | without it |
|---|---|
| playbooks that check, change, update and upgrade the cluster | You do that by hand, and nothing checks the packages' versions. |
@if(!cluster.single() && cluster.etcdOnDatabaseHosts() && cluster.platform().etcdApi() == Platform.EtcdApi.V3)
| a timer that keeps etcd's leader off PostgreSQL's leader | A failover takes several seconds longer if both leaders fail together. |
@endif
@if(!cluster.single())
| a timer that repairs a diverged replica | If a replica doesn't stream after a failover, restart Patroni there. If it blocks an election, run the command that `sh install.sh status` prints. |
@endif
@if(cluster.plan().synchronous().strict() && cluster.plan().patroni().primaryStartTimeout() == 0)
| a service that restarts a crashed leader in place while only one replica streams | After such a crash, commits wait until the old leader is rewound. A `primary_start_timeout` of 60 during maintenance avoids that, unless a busy session outlives the crash. |
@endif
@if(cluster.addOns().pooled())
| a watcher for PgBouncer, and ${cluster.direct() ? "a check of it for the VIP" : "switchovers that only pause pooled clients"} | A hanging PgBouncer causes no failover, and a switchover closes pooled sessions. |
@endif
@if(cluster.addOns().backedUp())
| a check of the backups every 15 minutes, the recovery of one table, and replicas that are built from them | Only `sh install.sh status` and the daily backup notice a gap in the archive, and a new replica is cloned from the leader. |
@endif
| monitoring, ${cluster.tls() ? "a check of the certificates' expiry, " : ""}log limits and systemd sandboxes | You set these up yourself. |
| a standby site, additional roles and an import, if you ask for them | You set these up yourself. |
