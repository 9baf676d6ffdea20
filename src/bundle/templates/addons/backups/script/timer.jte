@param dev.pghaadvisor.bundle.view.HostView host
[Unit]
Description=Take the daily backup or check the pages of the PostgreSQL cluster

[Timer]
OnCalendar=${host.text(dev.pghaadvisor.plan.inventory.InventoryFields.BACKUP_TIME)}
# If the change to summer time skips that hour, the backup runs two hours later.
OnUnitActiveSec=26h
# Catch up after the host was down.
Persistent=true

[Install]
WantedBy=timers.target
