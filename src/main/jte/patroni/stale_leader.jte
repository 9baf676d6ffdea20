@param String patronictl
If Patroni hangs on the leader, another member takes over while the old PostgreSQL keeps running. The stale host is the one that `${patronictl} list` doesn't show as the leader. Stop it there:

    systemctl stop --no-block patroni; systemctl kill -s KILL patroni

`systemctl start patroni` then rewinds that host, which discards any writes that only it has. To keep them, copy its data directory first.
