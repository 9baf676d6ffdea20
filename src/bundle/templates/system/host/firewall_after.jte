# The host's nftables flushes every table when it starts, reloads or stops, so load the cluster's table again.
[Service]
ExecStartPost=-/usr/sbin/nft -f /etc/pg-ha/firewall.nft
ExecReload=-/usr/sbin/nft -f /etc/pg-ha/firewall.nft
ExecStopPost=-/usr/sbin/nft -f /etc/pg-ha/firewall.nft
