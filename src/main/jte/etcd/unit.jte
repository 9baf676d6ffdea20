# Always restart this service, however often it exits. Otherwise redundancy could be lost unnoticed.
[Unit]
StartLimitIntervalSec=0
# etcd binds this host's address.
Wants=network-online.target pg-ha-firewall.service
After=network-online.target pg-ha-firewall.service

[Service]
# Not Requires=, because a restart of the host's nftables would then stop this service, too.
ExecStartPre=+/usr/local/sbin/pg-ha-guarded
# You create this file on a host that replaces a failed one: see OPERATIONS.md. etcd only uses it while the data folder is empty.
EnvironmentFile=-/etc/default/etcd-join
# A member counts as started when most members are up. systemd must not restart it while it waits for them.
TimeoutStartSec=infinity
Restart=always
RestartSec=1
# The kernel should kill etcd last when memory runs out, because without it the leader loses its lock.
OOMScoreAdjust=-900
