[Unit]
Description=Check every 10 seconds how many replicas stream

[Timer]
# A calendar also fires after runs that a condition skipped.
OnCalendar=*:*:0/10 UTC
AccuracySec=1s

[Install]
WantedBy=timers.target
