# etcd's data folder, which may be on a separate disk.
ReadWritePaths=/var/lib/etcd
# etcd needs no capabilities, because it starts as its own user and its ports are above 1024.
CapabilityBoundingSet=
# Peers and clients (INET), systemd's start notification (UNIX), and this host's address from the kernel (NETLINK). Without NETLINK,
# etcd logs an error.
RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX AF_NETLINK
