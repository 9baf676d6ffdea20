@import dev.pghaadvisor.component.cluster.patroni.Copying
@import dev.pghaadvisor.component.cluster.patroni.HugePages
@param dev.pghaadvisor.bundle.Cluster cluster
!{if (cluster.single()) return;}
!{var copying = Copying.of(cluster.plan());}
!{var pages = HugePages.of(cluster.plan());}
### There is no leader, but a replica is healthy

Run `ansible-playbook status.yml`. It says why Patroni promotes no replica, and prints the command that helps. The usual causes are a missing replica and a missing watchdog.${cluster.plan().synchronous().strict() ? "" : " Another is a lag above `maximum_lag_on_failover`. Raising that limit loses the commits that the replica lacks, and the next `site.yml` sets it back."}

@template.cluster.patroni.no_leader(cluster = cluster, failover = "hactl failover " + cluster.name() + " --candidate HOST", list = "hactl list")

@if(cluster.plan().synchronous().strict())
### Commits hang

@template.cluster.patroni.commits_hang(patronictl = "hactl")

Once the replicas stream again, run `site.yml` to return to strict mode.

### Commits succeed although no replica is streaming

When no replica is available, Patroni before version 5 sets `synchronous_standby_names` to `*`, which matches any replication client. `pg_receivewal`, a logical subscriber or a standby site can then confirm commits. Writes continue, but none of those clients can take over in a failover, so bring a replica back as soon as you can. `verify.yml` reports this state${cluster.addOns().monitoring() ? ", and the alert `NoSynchronousStandby` fires" : ""}.

@if(cluster.addOns().backedUp())
### A replica logs `PANIC: could not open file`

A replica can stop once with this message, for a file in `pg_wal`, after the cluster has had no leader for more than ${2 * cluster.plan().patroni().ttl()} s. You don't need to do anything. The replica restarts by itself, and commits wait until it is back.

@endif
@if(cluster.plan().synchronous().quorum())
### A new cluster logs `contains errors` at each reload

Until the first replica has joined, Patroni 4.1.4 sets `synchronous_standby_names` to the invalid value `ANY None (*)`. You don't need to do anything, because the message stops once a replica joins.

@endif
@endif
@if(cluster.plan().synchronous().on())
### Commits that don't wait

@template.cluster.patroni.weak_commits(cluster = cluster)

@endif
### Two hosts accept writes

@template.cluster.patroni.stale_leader(patronictl = "hactl")

### `status.yml` reports different clusters

`initdb` gives each cluster its own system identifier, so one of the listed places belongs to another cluster. Check that every disk is mounted, and find out which cluster has your data before you delete anything. Patroni exits on a member whose identifier differs from etcd's. If that member is the stranger, stop Patroni there, and move its data folder aside. Once you start Patroni, it clones the leader.

### The leader is running, but no client can connect

`curl` to Patroni's port hangs, but `hactl list` looks healthy. Check `sysctl vm.overcommit_memory`. The PostgreSQL manual recommends the value 2, which can hang the API in Patroni versions before 4.0.8. Set the value to 0 and run `systemctl restart patroni`. On the leader, switch over first.

### A replica has stopped streaming

`journalctl -u patroni` on that host shows the reason.

- Fix any password, certificate, network or disk problem. Streaming resumes automatically or after `hactl restart ${cluster.name()} HOST`.
- If the log says `forked off current database system timeline`, the replica has replayed WAL that the new leader never had. Within about a minute, `pg-ha-divergence.timer` restarts Patroni there, and Patroni rewinds the replica. The timer tries this once, and not in maintenance mode. To do it yourself, run `systemctl restart patroni`.
- If the replica's data is damaged, or the leader no longer has the required WAL, run `hactl reinit ${cluster.name()} HOST`. **This command deletes the replica's data first, with any commits that only this host has. Make sure that the leader is healthy.**
- If the replica's slot was lost, run the `pg-ha-cluster renew-slot` command that `status.yml` prints before you rebuild the replica.

### A former leader logs `password authentication failed`

A role that the members use is missing, or its password differs from the files. Run `pg-ha-logins repair` on the leader. To test these logins before a failover, run `verify.yml`.

### Building a new replica takes a long time

@for(var restore : dev.pghaadvisor.plan.Restore.ofReplica(cluster.plan()).stream().toList())
A new replica restores the last backup, which takes about ${restore.time()} for ${restore.gigabytes()} GB at ${restore.link()} Mbit/s, and then replays the WAL since. It only clones the leader if the repository has no usable backup.

@endfor
Cloning ${copying.rebuild().gigabytes()} GB from the leader takes ${copying.rebuild().time()} at ${copying.rebuild().speed()} (`max-rate` in `config.yml`), if only one replica is being cloned and the disks keep up. `hactl list` shows `creating replica` meanwhile, and `site.yml` shows the progress. Clients can already connect. `pg_basebackup` can't resume, so Patroni starts the clone again if the connection stalls for ${cluster.plan().postgres().value("wal_sender_timeout")} (`wal_sender_timeout`).

If the leader writes more than ${copying.maxWalRate()} of WAL on average, it invalidates the replication slot. @if(cluster.addOns().backedUp())The replica then needs the WAL from the archive.@else${""}The clone is then unusable, so @if(!copying.rebuild().isAtMaxRate())raise `max-rate`, @endif${""}use a larger WAL disk and raise `max_slot_wal_keep_size`, or clone when the write load is lower.@endif${"\n"}

### A former leader stays in `starting`

On an idle cluster, a rewound member can wait for a WAL record that the leader hasn't written yet. Run this on the leader first, and the member opens within seconds:

    runuser -u postgres -- psql -p 5432 -c CHECKPOINT

If the member started before it could be rewound, `pg-ha-divergence.timer` restarts Patroni within about a minute, and Patroni rewinds it. If startup still lasts longer than it should take to copy the WAL, `pg_rewind` was probably interrupted. Rewinds are interrupted when the new leader also fails. If a rewind from a healthy leader fails, Patroni deletes the former leader's data and rebuilds that member. Don't stop Patroni or reboot the host while the last lines of `journalctl -u patroni` show `running pg_rewind`. If the log shows no progress for several minutes and there is a new leader, rebuild the former leader with `hactl reinit ${cluster.name()} HOST --force`. That deletes any commits that only this host has, so copy its data directory first if you might need them.

@if(pages.isPresent())
### Huge pages aren't used

These files reserve ${pages.get().count()} huge pages of 2 MB on each database host (`vm.nr_hugepages`). Only PostgreSQL uses these pages, and only after a restart. After a long uptime, the kernel might not find enough free memory. PostgreSQL then runs without huge pages. `verify.yml` reports this problem. Switch over and reboot the affected host. The lab hasn't tested this procedure.

@endif
