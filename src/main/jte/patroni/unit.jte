[Unit]
# Always restart Patroni, however often it exits. Without it, the database is not fenced.
StartLimitIntervalSec=0
# Patroni binds this host's address. It doesn't wait for etcd, because it can use the other hosts' members.
Wants=network-online.target pg-ha-firewall.service
After=network-online.target pg-ha-firewall.service

[Service]
# Not Requires=, because a restart of the host's nftables would then stop this service, too.
ExecStartPre=+/usr/local/sbin/pg-ha-guarded
Restart=always
# Restart immediately. Health checks for client connections notice an outage of more than one or two seconds.
RestartSec=100ms
# The unit only kills Patroni itself. If PostgreSQL took longer than this to stop, it would keep running without Patroni.
TimeoutStopSec=300
# With Patroni 4.1 and later, systemd waits until etcd has answered. That depends on the other hosts.
TimeoutStartSec=infinity
LimitNOFILE=65536
# Many slow statements in PostgreSQL's log must not suppress Patroni's own messages. journald still limits the disk space.
LogRateLimitIntervalSec=0
# If the kernel kills a backend because memory runs out, PostgreSQL closes all sessions and recovers by itself. systemd must not stop
# Patroni then. The score protects Patroni and the postmaster; PostgreSQL's other processes return to the default.
OOMPolicy=continue
OOMScoreAdjust=-900
Environment=PG_OOM_ADJUST_FILE=/proc/self/oom_score_adj PG_OOM_ADJUST_VALUE=0
