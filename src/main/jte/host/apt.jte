@import dev.pghaadvisor.bundle.HostView
@param HostView host
// Upgrade these packages by hand, in the order given in OPERATIONS.md. They restart their services, and on the leader that
// breaks every session. Only PostgreSQL keeps running the old version under Patroni until you restart it.
Unattended-Upgrade::Package-Blacklist {
	"^patroni$";
	"^postgresql-${host.platform().postgresql()}$";
	"^etcd-server$";
	"^haproxy$";
	"^keepalived$";
	@if(host.addOns().pooled())
	"^pgbouncer$";
	@endif
	@if(host.addOns().backupHost())
	// All hosts need the same version.
	"^pgbackrest$";
	@endif
};
