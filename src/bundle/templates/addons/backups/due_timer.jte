[Unit]
Description=Take a backup or check the pages of the PostgreSQL cluster, if that is due

[Timer]
# The schedule is in pg-ha-backup, so that a failed backup is retried, even after a leader change.
OnCalendar=*:0/15

[Install]
WantedBy=timers.target
