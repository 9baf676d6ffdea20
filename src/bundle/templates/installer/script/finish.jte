@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.HostFiles host
!{var view = host.view();}
!{var replica = "[ -e " + view.postgresDataDir() + "/standby.signal ] || ";}
!{var psql = view.platform().binDir() + "/psql -p 5432";}
@if(host.postgresql())
await patroni role
@if(view.addOns().pooled())
# The leader creates PgBouncer's role.
${replica}await patroni timeout 60 env -C / runuser -u postgres -- sh -c '${psql} -XAtc "\dn pooler_auth" | grep -q . || ${psql} -X -v ON_ERROR_STOP=1 -f /etc/patroni/pooler.sql'
@if(view.platform().enterpriseLinux())
# Records the role that PgBouncer starts with.
systemctl -q is-active pgbouncer || systemctl start pg-ha-pooler.service
@endif
systemctl enable --now pgbouncer pg-ha-pooler.path
@endif
@endif
@if(view.is(Role.PGBACKREST) || view.addOns().s3() && host.postgresql())
# This can take several tries, because the leader's attempts to archive WAL hold the same lock.
${host.postgresql() ? replica : ""}await pgbackrest timeout 60 env -C / runuser -u postgres -- pgbackrest --stanza=${view.cluster()} stanza-create
systemctl enable --now pg-ha-backup.timer
take_first_backup
@elseif(view.addOns().backedUp() && host.postgresql())
systemctl enable --now pg-ha-backup.timer
@endif
@if(view.keepalived())
await keepalived vip_is_up
@endif
await ${host.postgresql() ? "patroni" : "\"${services%% *}\""} is_ready
@if(host.postgresql())
ctl list
@template.cluster.watchdog.state(host = view)
@endif
