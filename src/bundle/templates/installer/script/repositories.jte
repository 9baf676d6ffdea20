@import dev.pghaadvisor.plan.shape.Platform
@param dev.pghaadvisor.bundle.Cluster cluster
!{var platform = cluster.platform();}
!{var release = platform.distribution().release();}
!{boolean mirror = platform.source() == Platform.Source.MIRROR;}
@if(platform.enterpriseLinux())
First update each host. On an older image, the cluster's packages would update OpenSSL without OpenSSH, which stops `sshd`.

On every host:

```sh
dnf -y upgrade && reboot
```

HAProxy and Keepalived must come from AppStream. PGDG's extras have newer versions, which these files weren't written for, so only take etcd from there.

@if(mirror)
Your mirror must provide EPEL, CRB, and PGDG's `pgdg-common`, `pgdg${platform.postgresql()}` and `pgdg-rhel${release}-extras`. Add `includepkgs=etcd` to the last one's section in your `.repo` file.${release.equals("9") ? " Run `dnf -qy module disable postgresql` on every host." : ""}
@else
Patroni needs packages from EPEL and CRB. RHEL itself must be registered with `subscription-manager`.

On every host:

```sh
if grep -qx 'ID="rhel"' /etc/os-release; then
  subscription-manager repos --enable codeready-builder-for-rhel-${release}-$(uname -m)-rpms
  dnf install -y https://dl.fedoraproject.org/pub/epel/epel-release-latest-${release}.noarch.rpm dnf-plugins-core
else
  dnf install -y epel-release dnf-plugins-core
  dnf config-manager --set-enabled crb
fi
dnf install -y https://download.postgresql.org/pub/repos/yum/reporpms/EL-${release}-$(uname -m)/pgdg-redhat-repo-latest.noarch.rpm
dnf config-manager --save --setopt=pgdg-rhel${release}-extras.includepkgs=etcd
dnf config-manager --set-enabled pgdg-rhel${release}-extras
@if(release.equals("9"))
dnf -qy module disable postgresql
@endif
```
@endif
@elseif(mirror)
PostgreSQL and Patroni come from your mirror of PGDG, which must be among the hosts' apt sources.
@elseif(platform.pgdg())
PostgreSQL and Patroni come from PGDG.

On every host with PostgreSQL or pgBackRest:

```sh
apt-get update
apt-get install -y ca-certificates postgresql-common
/usr/share/postgresql-common/pgdg/apt.postgresql.org.sh -y
```
@endif
@if(platform.pgdg())
${"\n"}Use Patroni 4.1.6 or later, such as 5.0. Earlier versions can stay without a leader after two failures in a row, and those before 4.1.3 can mistake an etcd election for a lost leader lock.${platform.distribution().system().equals("ubuntu") ? " etcd and python3-etcd are in Ubuntu's `universe` component." : ""}${release.equals("24.04") ? " The etcd project stopped supporting its etcd 3.4 in June 2026." : ""}
@endif
