@param dev.pghaadvisor.bundle.HostFiles host
!{var platform = host.view().platform();}
@if(platform.enterpriseLinux())
dnf install -y ${String.join(" ", host.packages())}
@if(host.postgresql())
systemctl mask postgresql-${platform.postgresql()}.service
@endif
@else
!{var started = host.view().roles().stream().filter((role) -> role.matches("etcd|haproxy|pgbouncer")).toList();}
export DEBIAN_FRONTEND=noninteractive
@if(host.postgresql())
# Patroni creates and starts the database.
mkdir -p /etc/postgresql-common/createcluster.d
echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.d/pg-ha.conf
systemctl mask postgresql@.service
@endif
# Completes an interrupted run, which might have held older packages.
dpkg --configure -a || true
apt_install --fix-broken --allow-change-held-packages ${String.join(" ", host.packages())}
@if(!started.isEmpty() || host.packages().contains("pgbackrest"))
# The packages start these services with their default settings.
systemctl disable --now ${(String.join(" ", started) + (host.packages().contains("pgbackrest") ? " pgbackrest" : "")).strip()}
@endif
@endif
