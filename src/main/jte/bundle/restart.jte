@param String wait
# Always restart this service, however often it exits. Otherwise the cluster could silently lose
# redundancy.
[Unit]
StartLimitIntervalSec=0
Wants=pg-ha-firewall.service
After=pg-ha-firewall.service

[Service]
# Don't use Requires=, because restarting the host's nftables would then stop this service too.
ExecStartPre=+/usr/local/sbin/pg-ha-guarded
Restart=always
RestartSec=${wait}
