@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.HostFiles host
@if(host.view().platform().enterpriseLinux())
restorecon -Ri /etc /var/lib/pgsql /var/lib/etcd /usr/libexec/keepalived
@if(host.view().is(Role.HAPROXY))
# Without this, SELinux stops HAProxy from binding its ports and reaching PostgreSQL.
setsebool -P haproxy_connect_any on
@endif
systemctl enable --now firewalld
@for(var rule : host.view().plan().inbound(host.view().host()))
@for(String source : rule.sources())
firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address=${source} ${rule.protocol().equals("vrrp") ? "protocol value=vrrp" : "port port=" + rule.port() + " protocol=tcp"} accept'
@endfor
@endfor
firewall-cmd --reload
sysctl --system
@else
# Keeps a library's update from restarting the cluster.
mkdir -p /etc/needrestart/conf.d
echo "\$nrconf{override_rc}{qr(^(etcd|haproxy|keepalived|patroni|pgbouncer|pgbackrest|pg-ha-backup|systemd-networkd)[.])} = 0;" >/etc/needrestart/conf.d/60-pg-ha.conf
@if(host.view().keepalived())
# Keeps systemd-networkd from removing the VIP.
for network in $(networkctl status --full ${host.view().networkInterface()} 2>/dev/null | sed -n 's,^ *Network File: /.*/,,p'); do
	mkdir -p "/etc/systemd/network/$network.d"
	printf '[Network]\nKeepConfiguration=static\n' >"/etc/systemd/network/$network.d/60-pg-ha.conf"
done
@endif
systemctl restart systemd-sysctl
@endif
systemctl daemon-reload
