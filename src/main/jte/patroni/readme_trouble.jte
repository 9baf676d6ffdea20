@import dev.pghaadvisor.component.patroni.Copying
@import dev.pghaadvisor.component.patroni.HugePages
@param dev.pghaadvisor.bundle.Cluster cluster
!{var copying = Copying.of(cluster.plan());}
!{var pages = HugePages.of(cluster.plan());}
### There is no leader, but a replica is healthy

Bring the old leader back first, because then nothing is lost. ${cluster.plan().synchronous().on() ? "If it is gone for good, run `hactl failover " + cluster.name() + " --candidate HOST`, where HOST is the `Sync Standby` in `hactl list`. Any other member may lack committed transactions. If there is no `Sync Standby`, the old leader kept running without one. The new leader then lacks everything committed during that time. In that case, try to recover the old leader's disk first." : "If it is gone for good, run `hactl failover " + cluster.name() + " --candidate HOST`, where HOST is the member on which `SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())` is highest. Transactions that only the old leader had are lost."}

### The leader runs, but no client can connect

`curl` to Patroni's port hangs, and `hactl list` looks healthy. Check `sysctl vm.overcommit_memory`. PostgreSQL's manual recommends 2, but with that value the API of Patroni before 4.0.8 can hang. Set it to 0 and run `systemctl restart patroni`. On the leader, switch over first.

### A replica has stopped streaming

`journalctl -u patroni` on that host shows the reason.

- Password, certificate, network or disk: fix it. Streaming continues by itself or after `hactl restart ${cluster.name()} HOST`.
- The leader no longer has the WAL that the replica needs, or the replica's data is damaged: rebuild it with `hactl reinit ${cluster.name()} HOST`. **This deletes the replica's data first, so never do it while you are unsure of the leader's health.**
- Its slot was lost: run `SELECT pg_drop_replication_slot('HOST')` on the leader before you rebuild the replica. In the slot's name, `_` replaces all characters except letters and digits.

### Building a new replica takes a long time

Copying ${copying.rebuild().gigabytes()} GB takes ${copying.rebuild().time()} at the ${copying.rebuild().speed()} of `max-rate` in `config.yml`. This assumes that only one replica is copied and the disks keep up. `hactl list` shows `creating replica` meanwhile. `site.yml` waits for it, but clients can already connect. If the leader writes more than ${copying.bearable()} of WAL on average, it invalidates the slot and the copy is useless. In that case, @if(!copying.rebuild().isAtItsFastest())raise `max-rate`, @endif${""}use a larger WAL disk and raise `max_slot_wal_keep_size`, or copy when the write load is lower.

### A former leader stays in `starting`

If this takes longer than copying its WAL, its rewind was interrupted. The member it followed failed, too. If a rewind from a healthy leader fails, Patroni deletes the former leader's data and rebuilds that member. So don't stop Patroni or reboot the host while the last lines of `journalctl -u patroni` say `running pg_rewind`. If nothing happens there for minutes and another member leads, rebuild the former leader with `hactl reinit ${cluster.name()} HOST`. `pg-ha-cluster healthy` gives the same advice.

@if(pages.isPresent())
### Huge pages aren't used

These files reserve ${pages.get().count()} huge pages of 2 MB on each database host (`vm.nr_hugepages`). Only PostgreSQL uses them, after its next restart. A kernel that has been up for a long time may not find enough free memory, and then PostgreSQL uses none. `verify.yml` reports it. Switch over and reboot that host. This wasn't tested in the lab.

@endif
