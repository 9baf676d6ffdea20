@import dev.pghaadvisor.plan.Reads
@import dev.pghaadvisor.plan.network.Ports
@param dev.pghaadvisor.bundle.Cluster cluster
!{var reads = Reads.of(cluster.plan());}
@if(cluster.entryPoint().manyHosts())
The host list helps if an HAProxy host fails. It doesn't help if an HAProxy sees no leader. That HAProxy accepts a connection and closes it at once, and libpq doesn't try the next host. When the application reconnects, libpq begins with the same host again. With libpq 16 or later, add `load_balance_hosts=random`, so that the next attempt can begin with another host. With older versions, reconnect with the hosts in another order.

@endif
**Connections close at once, or after 2 s, even though there is a leader:** the applications have more connections open than `maxconn` in `haproxy.cfg` allows. That limit is `max_connections` in PostgreSQL minus some for administrators. Close some connections, or raise the limit by changing your answers.

**Reads on port ${Ports.HAPROXY_READ}:**

- Leave out `target_session_attrs` and `targetServerType`.
- If no replica accepts new sessions, ${reads.fallBack() ? "they go to the leader. They count towards its connections for writes and stay there until they end." : "reads are refused. They aren't sent to the leader, which has to serve the writes."}
- A replica that lags by more than ${reads.limit()} of WAL gets no new sessions. That is ${reads.oldest()} s of writes at the peak of ${reads.peak()} MB/s, and longer at a lower write load. Patroni learns the leader's position once per `loop_wait` = ${cluster.plan().patroni().loopWait()} s.
- Open sessions stay. Let connection pools recycle their connections every few minutes. To see how old the data is while something is being written, run `SELECT now() - pg_last_xact_replay_timestamp()`.
- Queries can delay replay by `max_standby_streaming_delay` = ${cluster.plan().postgres().value("max_standby_streaming_delay")} in total. PostgreSQL then cancels conflicting queries (SQLSTATE 40001), the last of them at once, and may close a session that is in a transaction. Reconnect and retry the transaction.
- If etcd can't be reached, replicas don't know how far they lag. One ttl after etcd's last answer, lagging replicas get new readers again.
