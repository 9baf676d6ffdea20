@param dev.pghaadvisor.bundle.Cluster cluster
@param String failover
@param String list
A former leader with a lower `TL` in `${list}` can keep the others from taking over. Stop its Patroni until another member leads.

@if(cluster.plan().synchronous().quorum())
Patroni only promotes a replica after comparing it with enough others, because the latest commits might be on any `Quorum Standby`. To avoid data loss, first try to recover the old leader or a missing replica. If those hosts are gone for good, run `${failover}`, where HOST has the highest `TL` in `${list}`, and among those the highest `SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())`. Transactions that only reached the missing hosts are lost.
@else
To avoid data loss, first try to recover the old leader. ${cluster.plan().synchronous().on() ? "If that host is gone for good, run `" + failover + "`, where HOST is the `Sync Standby` in `" + list + "`. Any other member might be missing committed transactions. If there is no `Sync Standby`, the old leader was running without one. The new leader would be missing everything committed during that time. In that case, try to recover the old leader's disk first." : "If that host is gone for good, run `" + failover + "`, where HOST has the highest `TL` in `" + list + "`, and among those the highest `SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())`. Transactions that weren't replicated are lost."}
@endif
