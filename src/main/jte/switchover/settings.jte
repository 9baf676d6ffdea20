@import dev.pghaadvisor.plan.network.Ports
[relay]
# PgBouncer's port. This table exists only if pooled clients can wait during a switchover.
port = ${Ports.PGBOUNCER}
