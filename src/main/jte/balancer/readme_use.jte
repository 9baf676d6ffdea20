@import dev.pghaadvisor.plan.Reads
@param dev.pghaadvisor.bundle.Cluster cluster
!{Reads reads = Reads.of(cluster.plan());}
@if(cluster.plan().readsThroughBalancer())
**How old reads can be:**

- A replica that lags by more than ${reads.limit()} of WAL gets no new readers. Patroni learns the leader's position once per `loop_wait` = ${cluster.plan().patroni().loopWait()} s, and the load balancer needs a few probes after that.
- Open sessions stay, even if the replica becomes the leader. Let connection pools recycle their connections every few minutes. To see how old the data is while something is being written, run `SELECT now() - pg_last_xact_replay_timestamp()`.
- Queries can delay replay by `max_standby_streaming_delay` = ${cluster.plan().postgres().value("max_standby_streaming_delay")} in total. PostgreSQL then cancels conflicting queries (SQLSTATE 40001): run them again.
- If etcd can't be reached, replicas don't know how far they lag. One ttl after etcd's last answer, lagging replicas get new readers again.
@endif
