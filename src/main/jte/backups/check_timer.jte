[Unit]
Description=Check the backups of the PostgreSQL cluster

[Timer]
OnCalendar=*:0/5

[Install]
WantedBy=timers.target
