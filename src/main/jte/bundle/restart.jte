@param String wait
@param boolean guarded
# Always restart this service, however often it exits. Otherwise the cluster could silently lose
# redundancy.
[Unit]
StartLimitIntervalSec=0
@if(guarded)
Wants=pg-ha-firewall.service
After=pg-ha-firewall.service
@endif

[Service]
@if(guarded)
# Don't use Requires=, because restarting the host's nftables would then stop this service too.
ExecStartPre=+/usr/local/sbin/pg-ha-guarded
@endif
Restart=always
RestartSec=${wait}
