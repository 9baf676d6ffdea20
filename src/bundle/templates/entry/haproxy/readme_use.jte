@import dev.pghaadvisor.component.entry.Haproxy
@import dev.pghaadvisor.plan.Reads
@import dev.pghaadvisor.plan.network.Ports
@param dev.pghaadvisor.bundle.Cluster cluster
!{var reads = Reads.of(cluster.plan());}
@if(cluster.entryPoint().multiHost())
The host list helps if an HAProxy host fails. The list doesn't help if an HAProxy instance can't reach the leader. That instance accepts connections and immediately closes them, so libpq doesn't try the next host. When the application reconnects, libpq tries the same host again. With libpq 16 or later, add `load_balance_hosts=random`, so that the next attempt can try a different host.${cluster.entryPoint().listedLast().isPresent() ? " Some connections then use the leader's own HAProxy, which the order in [CONNECT.md](CONNECT.md) avoids." : ""} With older versions, reconnect with the hosts in a different order.

@endif
**Connections close immediately or after 2 s, even though there is a leader:** the applications have more connections open than `maxconn` in `haproxy.cfg` allows. That limit is PostgreSQL's `max_connections` minus a reserve for administrators. Close some connections, or raise the limit by changing your answers.

**Reads on port ${Ports.HAPROXY_READ}:**

- Leave out `target_session_attrs` and `targetServerType`.
- If no replica accepts new sessions, ${reads.fallBack() ? "reads go to the leader. These sessions count towards the leader's connection limit and stay there until closed." : "reads are refused. The leader is reserved for writes."}
- A replica that lags by more than ${reads.limit()} of WAL gets no new sessions. This limit equals ${reads.oldest()} s of writes at the peak rate of ${reads.peak()} MB/s, or longer under lighter load. Patroni refreshes the leader's WAL position once per `loop_wait` = ${cluster.plan().patroni().loopWait()} s.
@if(Haproxy.prefersStreaming(cluster.plan()))
- A replica that has stopped streaming gets no new sessions while another one streams. If its link fails silently, it notices that after `wal_receiver_timeout` = ${cluster.plan().postgres().value("wal_receiver_timeout")}. While no replica streams, as during a failover, each of them serves reads.
@else
- A replica that has stopped streaming keeps getting sessions until it exceeds that limit.${cluster.platform().hasQuorumCommit() ? " If you read from replicas, set `read-scaling: now` in `answers.yaml`, which makes HAProxy prefer those that stream." : ""}
@endif
- **Without a leader, no limit applies.** The replicas keep serving the data that they have, however old it gets. That can include a former leader's rows that the failover discards.
@if(Haproxy.prefersStreaming(cluster.plan()))
- Once the replicas' sessions add up to their total limit, new connections wait until one ends, or until their `connect_timeout`.
@endif
- Existing sessions stay open. Have connection pools recycle their connections every few minutes. To see the replication delay under write load, run `SELECT now() - pg_last_xact_replay_timestamp()`.
- Queries can delay replay by up to `max_standby_streaming_delay` = ${cluster.plan().postgres().value("max_standby_streaming_delay")} in total. PostgreSQL then cancels conflicting queries (SQLSTATE 40001), even ones that just started. Sessions with an open transaction might be terminated. Reconnect and retry the transaction.
- If etcd is unreachable, replicas can't measure their lag. Once etcd has been unreachable for `ttl` seconds, lagging replicas accept new sessions again.
