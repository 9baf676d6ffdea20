[Unit]
Description=pgBackRest's TLS server
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0

[Service]
User=postgres
ExecStart=pgbackrest server
ExecReload=kill -HUP $MAINPID
Restart=always
RestartSec=1

[Install]
WantedBy=multi-user.target
