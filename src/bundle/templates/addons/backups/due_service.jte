@param dev.pghaadvisor.bundle.view.HostView host
[Unit]
Description=Take a backup or check the pages of the PostgreSQL cluster, if that is due

[Service]
Type=oneshot
User=postgres
@if(dev.pghaadvisor.component.addons.Backups.takesBackups(host))
ExecStart=/usr/local/sbin/pg-ha-backup due
@endif
@if(host.postgresql())
ExecStart=/usr/local/sbin/pg-ha-backup pages
@endif
# Run at a lower priority than queries.
Nice=10
