@import dev.pghaadvisor.bundle.HostView
@param HostView host
# needrestart must not preselect these services after a library upgrade. A single keystroke would restart them and, on
# the leader, drop every session. Restart them by hand, in the order given in OPERATIONS.md.
$nrconf{override_rc}{qr(^(etcd|haproxy|keepalived|patroni${host.addOns().pooled() ? "|pgbouncer" : ""})\.service$)} = 0;
