[Unit]
Description=Take a backup of the PostgreSQL cluster if one is due

[Timer]
# The schedule is in pg-ha-backup, so that a failed backup is repeated, whichever host leads by then.
OnCalendar=*:0/15

[Install]
WantedBy=timers.target
