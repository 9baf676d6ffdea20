@import dev.pghaadvisor.component.addon.Pools
@import dev.pghaadvisor.plan.HbaRule
@param Pools pools
# Clients of PgBouncer, the same as in pg_hba of /etc/patroni/config.yml. PostgreSQL doesn't see the addresses of pooled clients.
@for(HbaRule rule : pools.clients())
# ${rule.because()}
${rule.line()}
@endfor
