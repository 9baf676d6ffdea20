#!/bin/sh
# Installs backup1 without Ansible: packages, folders, files, services. Run this script as root on
# backup1, from a copy of this folder. Run prepare.sh before you copy the folder. Running the script again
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

[ -f "./etc/pgbackrest/conf.d/secrets.conf" ] || die "./etc/pgbackrest/conf.d/secrets.conf is missing: run prepare.sh first"
[ -f "./etc/pgbackrest/own.pem" ] || die "./etc/pgbackrest/own.pem is missing: run prepare.sh first"
[ -f "./etc/pgbackrest/trusted.crt" ] || die "./etc/pgbackrest/trusted.crt is missing: run prepare.sh first"
sh preflight.sh - >/dev/null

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
missing=
for package in curl iproute2 nftables openssl prometheus-node-exporter pgbackrest python3; do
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
dpkg --get-selections | awk '$2 == "install" && $1 ~ /^(patroni|postgresql-[0-9].*|etcd-server|timescaledb.*|haproxy|keepalived|pgbackrest)$/ { print $1 }' | xargs -r apt-mark hold
id -u prometheus >/dev/null || die "the packages did not create the user prometheus"
id -u postgres >/dev/null || die "the packages did not create the user postgres"

folder /etc/sysctl.d root root 755
folder /etc/pg-ha root root 755
folder /var/lib/pg-ha root root 755
folder /var/lib/pg-ha/pending root root 755
folder /etc/needrestart/conf.d root root 755
folder /etc/systemd/system/nftables.service.d root root 755
folder /etc/pg-ha/tls root root 755
folder /etc/systemd/journald.conf.d root root 755
folder /etc/systemd/system/prometheus-node-exporter.service.d root root 755
folder /var/lib/pg-ha/backup postgres postgres 755
folder /etc/pgbackrest/conf.d root root 755
folder /etc/systemd/system/pgbackrest.service.d root root 755
folder /usr/local/lib/pg-ha root root 755
folder /usr/local/lib/pg-ha/pg_ha root root 755
place /etc/pg-ha/host.toml root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/__init__.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/backup.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/archiver.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/config.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/system.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/repository.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/jobs.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/lost_wal.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/pages.py root root 644 '' ''
place /usr/local/lib/pg-ha/pg_ha/sites.py root root 644 '' ''
place /usr/local/sbin/pg-ha-serve root root 755 '/bin/sh -n' ''
place /usr/local/sbin/pg-ha-guarded root root 755 '/bin/sh -n' ''
place /etc/apt/apt.conf.d/60pg-ha root root 644 '' ''
place /etc/needrestart/conf.d/60-pg-ha.conf root root 644 '' ''
place /etc/sysctl.d/60-pg-ha.conf root root 644 '' 'restart:systemd-sysctl.service'
place /etc/pg-ha/firewall.nft root root 644 '/usr/sbin/nft -c -f' 'reload:pg-ha-firewall.service'
place /etc/systemd/system/pg-ha-firewall.service root root 644 '' 'daemon-reload'
place /etc/systemd/system/nftables.service.d/pg-ha.conf root root 644 '' 'daemon-reload'
place /etc/systemd/journald.conf.d/60-pg-ha.conf root root 644 '' 'restart:systemd-journald.service'
place /etc/default/prometheus-node-exporter root root 644 '' 'restart:prometheus-node-exporter.service'
place /etc/systemd/system/prometheus-node-exporter.service.d/pg-ha.conf root root 644 '' 'daemon-reload'
place /usr/local/sbin/pg-ha-metrics root root 755 '/bin/sh -n' ''
place /etc/systemd/system/pg-ha-metrics.service root root 644 '' 'daemon-reload'
place /etc/systemd/system/pg-ha-metrics.timer root root 644 '' 'daemon-reload'
place /usr/local/sbin/pg-ha-backup root root 755 '' ''
place /etc/pgbackrest/conf.d/secrets.conf root postgres 640 '' ''
place /etc/pgbackrest/pgbackrest.conf root root 644 '' 'restart:pgbackrest.service'
place /etc/pgbackrest/own.pem root postgres 640 '' 'restart:pgbackrest.service'
place /etc/pgbackrest/trusted.crt root root 644 '' 'restart:pgbackrest.service'
place /etc/systemd/system/pgbackrest.service.d/pg-ha.conf root root 644 '' 'daemon-reload'
place /etc/systemd/system/pg-ha-backup.service root root 644 '' 'daemon-reload'
place /etc/systemd/system/pg-ha-backup.timer root root 644 '' 'daemon-reload'
place /etc/systemd/system/pg-ha-backup-check.service root root 644 '' 'daemon-reload'
place /etc/systemd/system/pg-ha-backup-check.timer root root 644 '' 'daemon-reload'
[ "$*" != files ] || exit 0

serve() {
	said=$(pg-ha-serve "$1")
	[ -n "$said" ] || return 0
	changed=yes
	echo "$said"
}

serve systemd-sysctl.service
serve pg-ha-firewall.service
serve systemd-journald.service
serve prometheus-node-exporter.service
serve pg-ha-metrics.timer
serve pgbackrest.service
serve pg-ha-backup.timer
serve pg-ha-backup-check.timer

if [ -z "$changed" ]; then
	echo "nothing to change on backup1"
fi
