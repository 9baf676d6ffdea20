@param dev.pghaadvisor.bundle.HostView host
# systemd stops units in reverse order, so a reboot closes the sessions while this host still has the VIP.
# Otherwise a client that waits for a reply might never learn that its session has ended.
[Unit]
Before=${host.direct() ? "patroni.service pgbouncer.service" : "haproxy.service"}
