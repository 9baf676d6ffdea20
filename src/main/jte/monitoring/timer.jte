[Unit]
Description=Collect metrics of the PostgreSQL cluster

[Timer]
# As often as Prometheus scrapes.
OnCalendar=*:*:0/15
AccuracySec=1

[Install]
WantedBy=timers.target
