[Unit]
Description=Restart PgBouncer after a role change, so that its clients find the leader
StartLimitIntervalSec=0

[Service]
Type=oneshot
# PgBouncer caches in_hot_standby, and a promotion removes standby.signal shortly before it ends.
ExecStartPre=sleep 2
ExecStart=-systemctl kill --signal=KILL pgbouncer.service
