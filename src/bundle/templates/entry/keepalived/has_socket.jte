# If its interface is deleted and created again, Keepalived 2.2 stays in BACKUP without a socket for VRRP, which is
# protocol 0x70 (acassen/keepalived#2564).
has_vrrp_socket() { grep -q ':0070 ' /proc/net/raw; }
