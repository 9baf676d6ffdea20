@import dev.pghaadvisor.component.addon.Pools
@import dev.pghaadvisor.plan.HbaRule
@param Pools pools
# Client access rules for PgBouncer, matching pg_hba in /etc/patroni/config.yml. PostgreSQL doesn't see the addresses
# of pooled clients.
@for(HbaRule rule : pools.clients())
# ${rule.because()}
${rule.line()}
@endfor
