#!/bin/sh
# Installs pg1 without Ansible: packages, folders, files, services. Run this script as root on
# pg1, from a copy of this folder. Run prepare.sh before you copy the folder. Running the script again
# doesn't change or restart anything.
#   sh install.sh files     installs the files without starting anything. site.yml uses this on new hosts
set -eu
# In another locale, tools translate their output, and older versions of curl expect a decimal comma in timeouts.
export LC_ALL=C

umask 022
# "su" without a dash doesn't add these directories to PATH.
export PATH="/usr/local/sbin:/usr/sbin:/sbin:$PATH"
cd "$(dirname "$0")"
here=$PWD

die() {
	echo "install.sh: $*" >&2
	exit 1
}

[ -f "./etc/pg-ha/tls/ca.crt" ] || die "./etc/pg-ha/tls/ca.crt is missing: run prepare.sh first"
[ -f "./etc/pg-ha/tls/host.pem" ] || die "./etc/pg-ha/tls/host.pem is missing: run prepare.sh first"
[ -f "./etc/pg-ha/tls/etcd-ca.crt" ] || die "./etc/pg-ha/tls/etcd-ca.crt is missing: run prepare.sh first"
[ -f "./etc/pg-ha/tls/etcd.pem" ] || die "./etc/pg-ha/tls/etcd.pem is missing: run prepare.sh first"
[ -f "./etc/patroni_env.conf" ] || die "./etc/patroni_env.conf is missing: run prepare.sh first"
[ -f "./etc/patroni/application_password" ] || die "./etc/patroni/application_password is missing: run prepare.sh first"
sh preflight.sh "$(sha256sum <./etc/patroni_env.conf | cut -d' ' -f1)" >/dev/null

changed=
pending=/var/lib/pg-ha/pending

# folder PATH OWNER GROUP MODE
folder() {
	[ -d "$1" ] && [ "$(stat -c '%U %G %a' "$1")" = "$2 $3 $4" ] && return
	install -d -o "$2" -g "$3" -m "$4" "$1"
	changed=yes
	echo "folder $1"
}

# place PATH OWNER GROUP MODE CHECK ACTION: installs a file after validating it with the program that uses it.
place() {
	if cmp -s "$here$1" "$1" && [ "$(stat -c '%U %G %a' "$1")" = "$2 $3 $4" ]; then
		return
	fi
	mkdir -p "$(dirname "$1")"
	new=$(mktemp "$1.XXXXXX")
	cat "$here$1" >"$new"
	chown "$2:$3" "$new"
	chmod "$4" "$new"
	if [ -n "$5" ] && ! $5 "$new" >"/run/pg-ha-check" 2>&1; then
		rm "$new"
		cat /run/pg-ha-check >&2
		die "$1 was not installed, because $5 rejected it: see above"
	fi
	[ -z "$6" ] || : >"$pending/$6"
	mv "$new" "$1"
	changed=yes
	echo "file $1"
}

# Waits up to two minutes for the apt lock, because new cloud servers run apt automatically.
update() {
	for _ in $(seq 24); do
		said=$(LC_ALL=C apt-get -qq update 2>&1) && return
		echo "$said" | grep -q "Could not get lock" || return 1
		sleep 5
	done
	return 1
}

# Waits up to ten minutes for dpkg's lock, which an automatic update or an interrupted run might hold.
apt_install() {
	DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends -o DPkg::Lock::Timeout=600 \
		-o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "$@"
}

# Install the packages, but don't let them start or restart anything.
place /etc/postgresql-common/createcluster.d/pg-ha.conf root root 644 '' ''
missing=
for package in curl iproute2 nftables openssl etcd-server etcd-client patroni postgresql-17 python3-etcd keepalived python3; do
	[ "$(dpkg-query -W -f='${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || missing="$missing $package"
done
policy=/usr/sbin/policy-rc.d
# A leftover policy from an interrupted installation would prevent all service restarts after upgrades.
if grep -qs "^# pg-ha$" "$policy"; then
	rm "$policy"
	[ ! -e "$policy.pg-ha" ] || mv "$policy.pg-ha" "$policy"
fi
if [ -n "$missing" ]; then
	[ ! -e "$policy" ] || mv "$policy" "$policy.pg-ha"
	restore() {
		rm -f "$policy"
		[ ! -e "$policy.pg-ha" ] || mv "$policy.pg-ha" "$policy"
	}
	trap restore EXIT
	trap 'exit 130' HUP INT TERM
	printf '#!/bin/sh\n# pg-ha\nexit 101\n' >"$policy"
	chmod 755 "$policy"
	update || die "apt-get update failed: $said"
	# shellcheck disable=SC2086 # a list of names
	apt_install $missing
	restore
	trap - EXIT HUP INT TERM
	changed=yes
fi
# Keeps apt upgrade from replacing the cluster's programs.
dpkg --get-selections | awk '$2 == "install" && $1 ~ /^(patroni|postgresql-[0-9].*|etcd-server|timescaledb.*|haproxy|keepalived)$/ { print $1 }' | xargs -r apt-mark hold
id -u etcd >/dev/null || die "the packages did not create the user etcd"
id -u postgres >/dev/null || die "the packages did not create the user postgres"
# Only Patroni starts PostgreSQL.
if [ "$(systemctl is-enabled postgresql@.service 2>/dev/null)" != masked ]; then
	systemctl mask --quiet postgresql@.service
	changed=yes
fi

folder /etc/sysctl.d root root 755
folder /etc/pg-ha root root 755
folder /var/lib/pg-ha root root 755
folder /var/lib/pg-ha/pending root root 755
folder /etc/needrestart/conf.d root root 755
folder /etc/systemd/system/nftables.service.d root root 755
folder /etc/pg-ha/tls root root 755
folder /var/lib/etcd etcd etcd 700
folder /var/lib/etcd/main etcd etcd 700
folder /etc/systemd/system/etcd.service.d root root 755
folder /etc/patroni root root 755
folder /etc/systemd/system/patroni.service.d root root 755
folder /etc/systemd/journald.conf.d root root 755
folder /etc/systemd/system/keepalived.service.d root root 755
folder /usr/local/lib/pg-ha root root 755
folder /usr/local/lib/pg-ha/pg_ha root root 755
place /etc/pg-ha/host.toml root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/__init__.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/cluster.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/activity.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/config.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/system.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/space.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/commits.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/logins.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/patroni.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/scram.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/pages.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/sites.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/strict.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/session.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/divergence.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/upgrade.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/upgrade_plan.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/extensions.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/admission.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/switchover.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/handover.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/pause.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/pooler.py root root 644 '' ''
place /usr/local/sbin/pg-ha-serve root root 755 '/bin/sh -n' ''
place /usr/local/sbin/pg-ha-guarded root root 755 '/bin/sh -n' ''
place /etc/apt/apt.conf.d/60pg-ha root root 644 '' ''
place /etc/needrestart/conf.d/60-pg-ha.conf root root 644 '' ''
place /etc/sysctl.d/60-pg-ha.conf root root 644 '' 'restart:systemd-sysctl.service'
place /etc/pg-ha/firewall.nft root root 644 '/usr/sbin/nft -c -f' 'reload:pg-ha-firewall.service'
place /etc/systemd/system/pg-ha-firewall.service root root 644 '' 'daemon-reload'
place /etc/systemd/system/nftables.service.d/pg-ha.conf root root 644 '' 'daemon-reload'
place /etc/pg-ha/tls/ca.crt root root 644 '' ''
place /etc/pg-ha/tls/host.pem root postgres 640 '' 'reload:patroni.service'
place /etc/pg-ha/tls/etcd-ca.crt root root 644 '' 'restart:etcd.service'
place /etc/pg-ha/tls/etcd.pem etcd postgres 640 '' ''
place /usr/local/sbin/pg-ha-certificates root root 755 '/bin/sh -n' ''
place /etc/systemd/system/pg-ha-certificates.service root root 644 '' 'daemon-reload'
place /etc/systemd/system/pg-ha-certificates.timer root root 644 '' 'restart:pg-ha-certificates.timer'
place /usr/local/sbin/pg-ha-etcdctl root root 755 '/bin/sh -n' ''
place /etc/default/etcd root root 644 '' 'restart:etcd.service'
place /etc/systemd/system/etcd.service.d/pg-ha.conf root root 644 '' 'daemon-reload'
place /etc/sysctl.d/60-pg-ha-postgresql.conf root root 644 '' 'restart:systemd-sysctl.service'
place /etc/patroni_env.conf root root 600 '' ''
place /etc/patroni/application_password root postgres 640 '' ''
place /etc/patroni/superuser.sql root root 644 '' ''
place /etc/patroni/damage.sql root root 644 '' ''
place /etc/patroni/post_bootstrap.sh root root 755 '/bin/sh -n' ''
place /usr/local/sbin/pg-ha-patroni-check root root 755 '/bin/sh -n' ''
place /etc/patroni/config.yml root root 644 '/usr/local/sbin/pg-ha-patroni-check' 'reload:patroni.service'
place /usr/local/sbin/pg-ha-cluster root root 755 '' ''
place /usr/local/sbin/pg-ha-logins root root 755 '' ''
place /usr/local/sbin/hactl root root 755 '/bin/sh -n' ''
place /etc/systemd/system/patroni.service.d/pg-ha.conf root root 644 '' 'daemon-reload'
place /usr/local/sbin/pg-ha-etcd-yield root root 755 '/bin/sh -n' ''
place /etc/systemd/system/pg-ha-etcd-yield.service root root 644 '' 'daemon-reload'
place /etc/systemd/system/pg-ha-etcd-yield.timer root root 644 '' 'restart:pg-ha-etcd-yield.timer'
place /usr/local/sbin/pg-ha-divergence root root 755 '' ''
place /usr/local/sbin/pg-ha-divergence-possible root root 755 '/bin/sh -n' ''
place /etc/systemd/system/pg-ha-divergence.service root root 644 '' 'daemon-reload'
place /etc/systemd/system/pg-ha-divergence.timer root root 644 '' 'daemon-reload'
place /etc/systemd/journald.conf.d/60-pg-ha.conf root root 644 '' 'restart:systemd-journald.service'
place /etc/systemd/system/etcd.service.d/pg-ha-sandbox.conf root root 644 '' 'daemon-reload'
place /etc/systemd/system/keepalived.service.d/pg-ha-sandbox.conf root root 644 '' 'daemon-reload'
place /usr/local/sbin/pg-ha-upgrade root root 755 '' ''
place /usr/local/sbin/pg-ha-extensions root root 755 '' ''
place /usr/local/sbin/pg-ha-admission root root 755 '' ''
place /usr/local/sbin/pg-ha-switchover root root 755 '' ''
place /etc/keepalived/check.sh root root 755 '/bin/sh -n' ''
place /usr/local/sbin/pg-ha-keep-vip root root 755 '/bin/sh -n' ''
place /usr/local/sbin/pg-ha-vip-ready root root 755 '/bin/sh -n' ''
place /etc/keepalived/keepalived.conf root root 644 '/usr/sbin/keepalived -t -f' 'reload:keepalived.service'
place /etc/systemd/system/keepalived.service.d/pg-ha.conf root root 644 '' 'daemon-reload'
place /etc/systemd/system/keepalived.service.d/pg-ha-order.conf root root 644 '' 'daemon-reload'
[ "$*" != files ] || exit 0

# Don't start or reload anything with certificates that other hosts would reject.
pg-ha-certificates use || die "nothing was started, because certificates are invalid: see above"

serve() {
	said=$(pg-ha-serve "$1")
	[ -n "$said" ] || return 0
	changed=yes
	echo "$said"
}

# within SECONDS COMMAND...: repeats the command until it succeeds.
within() {
	left=$1
	shift
	until "$@" >/dev/null 2>&1; do
		left=$((left - 1))
		[ "$left" -gt 0 ] || return 1
		sleep 1
	done
}

# A new etcd cluster only starts working after every member has joined.
etcd_agreed() {
	curl --noproxy '*' --cacert /etc/pg-ha/tls/etcd-ca.crt --cert /etc/pg-ha/tls/etcd.pem -fs -m 2 https://127.0.0.1:2379/version | grep -q '"etcdcluster":"3[.][4-9]'
}

serve systemd-sysctl.service
serve pg-ha-firewall.service
serve pg-ha-certificates.timer
# Restart etcd only if all other members are responding. With two members down, etcd can lose its
# quorum.
if [ -e "$pending/restart:etcd.service" ] && systemctl is-active --quiet etcd.service; then
	NO_PROXY='*' /usr/local/sbin/pg-ha-etcdctl --command-timeout=2s --endpoints=https://127.0.0.1:2379 endpoint health --cluster ||
		die "etcd needs a restart here, but not every member is healthy: fix the unhealthy members, then run install.sh again"
fi
serve etcd.service
within 10 etcd_agreed || echo "etcd is waiting for the other members: continue with the next host"
serve patroni.service
if etcd_agreed; then
	within 60 curl --noproxy '*' --cacert /etc/pg-ha/tls/ca.crt -fsS -m 2 -o /dev/null https://192.0.2.11:8008/health || echo "Patroni is not ready yet: see hactl list"
fi
# Patroni doesn't load a new certificate if other settings changed as well (patroni, __main__.py, reload_config).
case $said in
*reloaded*)
	sleep 7
	pg-ha-certificates shown >/dev/null 2>&1 || systemctl reload patroni
	within 60 pg-ha-certificates shown 5432 8008 || die "Patroni or PostgreSQL doesn't answer with its certificate: see journalctl -u patroni, and run install.sh again"
	;;
esac
serve pg-ha-etcd-yield.timer
serve pg-ha-divergence.timer
serve systemd-journald.service
pg-ha-keep-vip
serve keepalived.service

if [ -z "$changed" ]; then
	echo "nothing to change on pg1"
fi
