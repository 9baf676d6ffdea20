#!/bin/sh
# Stands in for dnf, rpm, subscription-manager, SELinux's tools and reboot on a Debian host. pg3 has no SELinux policy.
# dnf installs Debian's builds, with the paths and units of PGDG's RPMs (pgrpms, patroni.service and etcd.spec).
set -eu
echo "${0##*/} $*" >>/var/log/stand-ins
case "${0##*/} $*" in
"dnf -y upgrade") exec touch /var/lib/upgraded ;;
"dnf -qy check-update "*) [ -e /var/lib/upgraded ] || exit 100; exit ;;
"dnf -qy --downloadonly install "*) [ ! -e /var/lib/lagging ] || { echo 'nothing provides python3.12-click' >&2; exit 1; }; exit ;;
"rpm -qa "*) exec cat /var/lib/rpms ;;
"dnf install -y firewalld "*) shift 2 ;;
selinuxenabled* | restorecon* | setsebool*) [ "$(uname -n)" != pg3 ] || exit 255; exit ;;
*) exit ;;
esac

printf '%s\n' "$@" >/var/lib/rpms
major=$(echo "$*" | sed -n 's/.*postgresql\([0-9]*\)-server.*/\1/p')
packages=
for name; do
	case $name in
	etcd) name="etcd-server etcd-client" ;;
	"postgresql$major-server" | "postgresql$major-contrib") name=postgresql-$major ;;
	patroni-etcd) name=python3-etcd ;;
	"pg_cron_$major") name=postgresql-$major-cron ;;
	firewalld | openssl | patroni | haproxy | keepalived | pgbouncer | pgbackrest) ;;
	*) echo "No match for argument: $name" >&2; exit 1 ;;
	esac
	packages="$packages $name"
done

# RPMs neither start a service nor create a database. RHEL always has curl.
mkdir -p /etc/postgresql-common/createcluster.d
echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.d/rpm.conf
printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
chmod 755 /usr/sbin/policy-rc.d
# shellcheck disable=SC2086 # a list of names
DEBIAN_FRONTEND=noninteractive apt-get install -qqy --no-install-recommends curl $packages >/dev/null
for unit in etcd patroni haproxy keepalived pgbouncer pgbackrest postgresql; do rm -f "/etc/systemd/system/multi-user.target.wants/$unit.service"; done

getent group nobody >/dev/null || groupadd -r nobody
install -d -o postgres -g postgres -m 700 /var/lib/pgsql "/var/lib/pgsql/$major"
sed -i '/^postgres:/s,/var/lib/postgresql,/var/lib/pgsql,' /etc/passwd
ln -sfn "/usr/lib/postgresql/$major" "/usr/pgsql-$major"
echo 'logging_collector = on' >>"/usr/share/postgresql/$major/postgresql.conf.sample"
cd /usr/lib/systemd/system
sed -i '/^ConditionPathExists/d; s,/config[.]yml,/patroni.yml,' patroni.service
[ ! -e etcd.service ] || sed -i 's,/etc/default/%p,/etc/etcd/etcd.conf,' etcd.service
printf '[Service]\nExecStart=/bin/false\n' >"postgresql-$major.service"
systemctl daemon-reload
# The policy also kept D-Bus from reading the new packages' rules.
systemctl reload dbus
