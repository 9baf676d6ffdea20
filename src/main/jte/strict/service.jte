@import dev.pghaadvisor.component.patroni.StrictMode
@param dev.pghaadvisor.bundle.HostView host
[Unit]
Description=Fit the failover limits of strict mode to the replicas that stream
# Only a leader has work to do.
ConditionPathExists=!${host.postgresDataDir()}/standby.signal
ConditionPathExists=${StrictMode.SETTING}

[Service]
Type=oneshot
ExecStart=/usr/local/sbin/pg-ha-strict adjust
# This service runs often, so hide systemd's messages about it and keep its own.
LogLevelMax=notice
SyslogLevel=notice
