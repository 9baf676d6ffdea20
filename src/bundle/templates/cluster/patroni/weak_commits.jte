@param dev.pghaadvisor.bundle.Cluster cluster
A commit only waits for a replica while `synchronous_commit` is on. A failover can lose these commits${cluster.plan().synchronous().strict() ? ", even in strict mode" : ""}:

| commits of | find them in psql | make them wait |
|---|---|---|
| a subscription, where the setting is **off by default** | `\dRs+` in each database | `ALTER SUBSCRIPTION NAME SET (synchronous_commit = on)` |
| a database or role with `off` or `local` | `\drds` | `ALTER DATABASE NAME RESET synchronous_commit`, or the same with `ALTER ROLE NAME` or `ALTER ROLE NAME IN DATABASE NAME`. Then reconnect. |
| a whole server | `SHOW synchronous_commit` on each member | Remove it from Patroni's settings, or with `ALTER SYSTEM RESET synchronous_commit`. Then reload. |
| a session that sets it itself | You can't. | Remove it from the application's SQL and connection options. |

@if(!cluster.platform().installed())
`sh install.sh status` fails for the first three kinds.${cluster.plan().maximumLagOnFailover() > dev.pghaadvisor.plan.FailoverLimits.LAG ? " If you keep one, set `maximum_lag_on_failover` to " + dev.pghaadvisor.plan.FailoverLimits.LAG + " to limit the loss. That can prevent a failover during a bulk write." : ""}
@else
`status.yml` shows the first three kinds.${cluster.installs("pg-ha-strict.service") ? " A setting for a database or role also makes [`pg-ha-strict`](README.md#what-acts-by-itself) lower `maximum_lag_on_failover`, which can prevent a failover during a bulk write." : ""}
@endif
