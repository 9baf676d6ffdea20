@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.HostFiles host
!{var platform = host.view().platform();}
@if(platform.enterpriseLinux())
dnf install -y ${String.join(" ", host.packages())}
@if(host.postgresql())
systemctl mask postgresql-${platform.postgresql()}.service
@endif
@else
!{var started = host.view().roles().stream().filter((role) -> role.matches("etcd|haproxy|pgbouncer")).toList();}
!{var held = host.packages().stream().filter((name) -> name.matches("patroni|postgresql-[0-9].*|timescaledb-.*|etcd-server|haproxy|keepalived|pgbouncer|pgbackrest")).toList();}
@if(host.postgresql())
mkdir -p /etc/postgresql-common/createcluster.d
echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.d/pg-ha.conf
@endif
apt-get update
apt-get install -y --no-install-recommends ${String.join(" ", host.packages())}
apt-mark hold ${String.join(" ", held)}
@if(!started.isEmpty() || host.packages().contains("pgbackrest"))
systemctl disable --now ${(String.join(" ", started) + (host.packages().contains("pgbackrest") ? " pgbackrest" : "")).strip()}
@endif
@if(host.postgresql())
systemctl mask postgresql@.service
@endif
@endif
@for(var folder : host.folders())
@if(!folder.owner().equals("root") || !folder.mode().equals("0755"))
install -d -o ${folder.owner()} -g ${folder.group()} -m ${folder.mode()} ${folder.path()}
@endif
@endfor
@for(var file : host.files())
install -D -o ${file.owner()} -g ${file.group()} -m ${file.mode()} .${file.path()} ${file.path()}
@endfor
@if(platform.enterpriseLinux())
restorecon -Ri /etc /var/lib/pgsql /var/lib/etcd /usr/libexec/keepalived
@if(host.view().is(Role.HAPROXY))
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
mkdir -p /etc/needrestart/conf.d
echo '$nrconf{override_rc}{qr(^(etcd|haproxy|keepalived|patroni|pgbouncer|pgbackrest|pg-ha-backup|systemd-networkd)[.])} = 0;' >/etc/needrestart/conf.d/60-pg-ha.conf
@if(host.view().keepalived())
for network in $(networkctl status --full ${host.view().networkInterface()} 2>/dev/null | sed -n 's,^ *Network File: /.*/,,p'); do
  mkdir -p "/etc/systemd/network/$network.d"
  printf '[Network]\nKeepConfiguration=static\n' >"/etc/systemd/network/$network.d/60-pg-ha.conf"
done
@endif
systemctl restart systemd-sysctl
@endif
systemctl daemon-reload
