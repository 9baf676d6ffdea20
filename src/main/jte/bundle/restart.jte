@param String wait
# Always restart this service, however often it exits. Otherwise redundancy could be lost unnoticed.
[Unit]
StartLimitIntervalSec=0
Wants=pg-ha-firewall.service
After=pg-ha-firewall.service

[Service]
# Not Requires=, because a restart of the host's nftables would then stop this service, too.
ExecStartPre=+/usr/local/sbin/pg-ha-guarded
Restart=always
RestartSec=${wait}
