@param dev.pghaadvisor.bundle.Cluster cluster
@param String failover
@param String list
Before Patroni 4.0.12 and 4.1.6, a former leader with a lower `TL` in `${list}` can keep the others from taking over. ${cluster.platform().installed() ? "Within about a minute, `pg-ha-divergence.timer` stops its Patroni until another member has had time to take over." : "`sh install.sh status` then prints a command that stops its Patroni until another member has had time to take over."}

@if(cluster.plan().synchronous().on())
If all database hosts have restarted, Patroni needs about 15 s after the first promotion to record a synchronous replica. If the leader fails within that time, no member takes over by itself.

@endif
@if(cluster.plan().synchronous().quorum())
Patroni only promotes a replica after comparing it with enough others, because the latest commits might be on any `Quorum Standby`. To avoid data loss, first try to recover the old leader or a missing replica. If those hosts are gone for good, run `${failover}`, where HOST has the highest `TL` in `${list}`, and among those the highest `SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())`. Transactions that only reached the missing hosts are lost.
@else
To avoid data loss, first try to recover the old leader. ${cluster.plan().synchronous().on() ? "If that host is gone for good, run `" + failover + "`, where HOST is the `Sync Standby` in `" + list + "`. Any other member might be missing committed transactions. If there is no `Sync Standby`, the old leader was running without one. The new leader would be missing everything committed during that time. In that case, try to recover the old leader's disk first." : "If that host is gone for good, run `" + failover + "`, where HOST has the highest `TL` in `" + list + "`, and among those the highest `SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())`. Transactions that weren't replicated are lost."}
@endif
