# PID files. At startup, Keepalived logs that it can't add a protocol name to /etc/iproute2. That would only change the output of "ip".
ReadWritePaths=/run
# Keepalived adds and removes the VIP (NET_ADMIN) and sends VRRP and ARP (NET_RAW). It runs its checks as the user nobody
# (SETUID, SETGID) and kills checks that hang (KILL).
CapabilityBoundingSet=CAP_NET_ADMIN CAP_NET_RAW CAP_SETUID CAP_SETGID CAP_KILL
# VRRP and checks (INET), the kernel's addresses (NETLINK), ARP announcements (PACKET), and the journal and systemd (UNIX).
RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX AF_NETLINK AF_PACKET
