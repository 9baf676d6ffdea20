#!/bin/sh
# Checks that these files match this host and lists all problems before anything is changed. install.sh and site.yml
# run this script as root:
#   sh preflight.sh SUM [look]    SUM is the SHA-256 of the new patroni_env.conf, or - if there is none. If you pass look, the host isn't
#                                 claimed for this cluster
#   sh preflight.sh describe      on your machine: describes this folder's secrets, which the playbooks pass to the host
set -eu
# In another locale, tools translate their output, and older versions of curl expect a decimal comma in timeouts.
export LC_ALL=C

# Playbooks pass their own names, because some are about to change versions or roles.
purpose=${3:-}

complaints=0
complain() {
	echo "pg1: $*" >&2
	complaints=$((complaints + 1))
}
# Prints a warning without rejecting the host.
note() {
	echo "pg1: note: $*" >&2
}
refuse_if_any() {
	[ "$complaints" -eq 0 ] || exit 1
}

# The checksum of a value. printf is built in, so no secret appears among the processes.
sum_of() { printf %s "$1" | { sha256sum 2>/dev/null || shasum -a 256; } | cut -c 1-32; }

# Prints each certificate in a file as one line.
certificates_in() {
	[ ! -e "$1" ] || awk '/END CERT/ { print text } { text = text $1 } /BEGIN CERT/ { text = "" }' "$1" | tr -d '\r'
}

# secret_sums ETC: prints NAME:CHECKSUM for each secret in that folder that the hosts must agree on.
secret_sums() (
	set +e
	cd "$1" || exit
	{
		sed -n 's/^PATRONI_REPLICATION_PASSWORD=/replication /p; s/^PATRONI_REWIND_PASSWORD=/rewind /p
			s/^PATRONI_RESTAPI_PASSWORD=/restapi /p' patroni_env.conf
		sed 's/^/application /' patroni/application_password
		sed 's,^,roles/,' pg-ha/role_passwords
		sed -n 's/^repo1-cipher-pass=/backup-passphrase /p' pgbackrest/conf.d/secrets.conf
		for name in ca etcd-ca; do certificates_in pg-ha/tls/$name.crt | sed "s/^/$name.pem /"; done
		grep -q '^repo1-s3-key' pgbackrest/conf.d/secrets.conf ||
			for name in own.pem trusted.crt; do certificates_in pgbackrest/$name | sed 's/^/backup-*.pem /'; done
	} 2>/dev/null | while read -r name value; do echo "$name:$(sum_of "$value")"; done
)

# describe_secrets FOLDER: prints what check_secrets needs to know about a host's folder, without any password or key.
describe_secrets() {
	[ -d "$1/etc" ] || return 0
	secret_sums "$1/etc"
	[ ! -e "$1/replaced" ] || cat "$1/replaced"
	for name in host etcd; do certificates_in "$1/etc/pg-ha/tls/$name.pem" | sed "s/^/$name.pem:/"; done
	for file in "$1/etc/pg-ha/tls"/*.pem "$1/etc/pg-ha/tls"/*.crt; do
		[ ! -e "$file" ] || grep -q '^-----BEGIN CERTIFICATE-----' "$file" || echo "unreadable:$(basename "$file")"
	done
}

# A first installation that started nothing can be repeated with other secrets.
serves_a_cluster() {
	for sign in /var/lib/postgresql/*/*/PG_VERSION /var/lib/pgsql/*/*/PG_VERSION /var/lib/etcd/*/member \
		/var/lib/pgbackrest/backup/*/backup.info /var/spool/pgbackrest/archive; do
		[ ! -e "$sign" ] || return 0
	done
	[ ! -e /etc/patroni_env.conf ] && systemctl -q is-active haproxy 2>/dev/null
}

offers() { echo "$offered" | grep -qxF -- "$1"; }
as_pem() { while read -r text; do printf '%s\n' '-----BEGIN CERTIFICATE-----' "$text" '-----END CERTIFICATE-----' | fold -w 64; done; }

# stays_trusted CA CERTIFICATE: hosts get their files one by one. The installed and the new certificate must therefore
# both come from CAs that are trusted before and after.
stays_trusted() (
	installed=/etc/pg-ha/tls/$2.pem
	new=$(echo "$offered" | sed -n "s/^$2.pem://p")
	if [ -z "$new" ] || [ ! -s "/etc/pg-ha/tls/$1.crt" ]; then exit 0; fi
	work=$(mktemp -d)
	trap 'rm -r "$work"' EXIT
	verifies() { openssl verify -no_check_time -no-CApath -CAfile "$1" -untrusted "$2" "$2" >/dev/null 2>&1; }
	for root in $(certificates_in "/etc/pg-ha/tls/$1.crt"); do
		! offers "$1.pem:$(sum_of "$root")" || echo "$root"
	done | as_pem >"$work/common"
	echo "$new" | as_pem >"$work/new"
	verifies "$work/common" "$work/new" || exit 1
	# A certificate that is already broken can be replaced.
	verifies "$work/common" "$installed" || ! verifies "/etc/pg-ha/tls/$1.crt" "$installed"
)

# A CA might have been dropped because its key was stolen.
revives_a_ca() {
	for sum in $(echo "$offered" | sed -n 's/^leaving://p'); do
		for name in ca etcd-ca; do
			if offers "$name.pem:$sum" && [ -s /etc/pg-ha/tls/$name.crt ] && ! secret_sums /etc | grep -qF "$sum"; then return 0; fi
		done
	done
	return 1
}

# check_secrets DESCRIPTION: this host only gives up a secret that the folder has in secrets/replaced.
check_secrets() {
	offered=$(echo "$1" | tr ' ' '\n') foreign=
	for name in $(echo "$offered" | sed -n 's/^unreadable://p'); do
		complain "this host's new $name has no certificate in PEM format: run sh prepare.sh on your machine, which replaces the file or says how to convert it"
	done
	serves_a_cluster || return 0
	foreign=$(secret_sums /etc | while IFS=: read -r name sum; do
		if offers "$name:$sum" || offers "replaced:$sum"; then continue; fi
		! echo "$offered" | cut -d: -f1 | grep -qxF -- "$name" || echo "secrets/$name"
	done | uniq | paste -sd ' ')
	if [ -n "$foreign" ]; then
		complain "this host's cluster has other values for $foreign. Restore secrets/ from the folder that last changed the cluster, and run sh prepare.sh. In a newly unpacked zip, run sh prepare.sh --from OLD_DIR. For other cases, see 'If a host refuses' in SECRETS.md"
	elif revives_a_ca; then
		complain "this host has dropped a CA that this folder still has as secrets/*.old.pem: see 'If a host refuses' in SECRETS.md"
	elif ! stays_trusted ca host || ! stays_trusted etcd-ca etcd; then
		complain "these certificates skip a step in replacing the CAs, so the hosts would reject each other: see 'If a host refuses' in SECRETS.md"
	fi
}

if [ "$*" = describe ]; then
	describe_secrets "$(dirname "$0")" | tr '\n' ' '
	exit
fi

[ "$(id -u)" -eq 0 ] || complain "run this as root"
# shellcheck source=/dev/null
. /etc/os-release
[ "${ID:-} ${VERSION_CODENAME:-}" = "debian trixie" ] ||
	complain "these files are for Debian 13, but this host runs ${PRETTY_NAME:-unknown}: choose that system in the advisor and regenerate the files, or use another host"
# Stop here, because the remaining checks would be meaningless.
refuse_if_any

addresses=$(ip -4 -o addr show | awk '$2 != "lo" { print $4 " on " $2 }' | paste -sd, - | sed 's/,/, /g')
if ! ip -4 -o addr show | grep -qF ' 192.0.2.11/'; then
	complain "this host does not have the address 192.0.2.11, only $addresses. Enter the correct address in the advisor and regenerate the files, or run this script on the right host"
else
	address=192.0.2.11
	# A second address or network card in the same subnet can take over the route.
	peer=$(printf '%s\n' 192.0.2.11 192.0.2.12 192.0.2.13 | grep -vxF "$address" | head -n 1)
	own=$(ip -4 route get "$peer" 2>/dev/null | sed -n 's/.* src \([^ ]*\).*/\1/p')
	# The VIP takes over the route while it has the subnet's former prefix length, which these files correct.
	[ "$own" != 192.0.2.100 ] || echo ", $addresses" | grep -qF ', 192.0.2.100/24 ' || own=
	[ -z "$own" ] || [ "$own" = "$address" ] ||
		complain "this host connects to the other hosts from $own, but they only accept $address. Make that address the first one on its interface, and route the cluster's subnet through it"
fi

# If /etc/pg-ha doesn't exist yet, any files at the cluster's paths belong to another installation.
# Unmodified package files are the exception.
claim=/etc/pg-ha
interface=$(ip -o address show up to "192.0.2.11" | awk '$2 != "lo" { print $2; exit }')

record="cluster main, full design, TLS, VIP 192.0.2.100/24 on $interface, router 100"
known=$(cat "$claim/claim" 2>/dev/null || true)
# The first release didn't write a claim file. That release had no TLS, and the other values can be
# read from its files.
if [ -d "$claim" ] && [ ! -e "$claim/claim" ]; then
	design=full
	! grep -qs 'Applications connect from this network' /etc/patroni/config.yml || design=simple
	known="cluster main, $design design$(awk '
		$1 == "virtual_router_id" { router = $2 }
		$2 == "dev" { vip = $1 " on " $3 }
		END { if (vip) print ", VIP " vip ", router " router }' /etc/keepalived/keepalived.conf 2>/dev/null || true)"
fi
# The subnet can grow or shrink, because a reload gives the VIP its new prefix length.
known=$(echo "$known" | sed 's,/[0-9]* on ,/24 on ,')
# An upgrade or a new network card can rename the interface.
known=$(echo "$known" | sed "s/ on [^ ]*, router/ on $interface, router/")
shipped() {
	sum=$(dpkg-query -W -f='${Conffiles}\n' 2>/dev/null | awk -v path="$1" '$1 == path { print $2; exit }')
	[ "$(md5sum <"$1" | cut -d' ' -f1)" = "$sum" ]
}
if [ ! -d "$claim" ]; then
	for file in \
		/etc/postgresql-common/createcluster.d/pg-ha.conf \
		/etc/pg-ha/host.toml \
		/usr/local/lib/pg-ha/pg_ha/__init__.py \
		/usr/local/lib/pg-ha/pg_ha/cluster.py \
		/usr/local/lib/pg-ha/pg_ha/activity.py \
		/usr/local/lib/pg-ha/pg_ha/config.py \
		/usr/local/lib/pg-ha/pg_ha/system.py \
		/usr/local/lib/pg-ha/pg_ha/space.py \
		/usr/local/lib/pg-ha/pg_ha/commits.py \
		/usr/local/lib/pg-ha/pg_ha/logins.py \
		/usr/local/lib/pg-ha/pg_ha/patroni.py \
		/usr/local/lib/pg-ha/pg_ha/scram.py \
		/usr/local/lib/pg-ha/pg_ha/pages.py \
		/usr/local/lib/pg-ha/pg_ha/sites.py \
		/usr/local/lib/pg-ha/pg_ha/strict.py \
		/usr/local/lib/pg-ha/pg_ha/session.py \
		/usr/local/lib/pg-ha/pg_ha/divergence.py \
		/usr/local/lib/pg-ha/pg_ha/backup.py \
		/usr/local/lib/pg-ha/pg_ha/archiver.py \
		/usr/local/lib/pg-ha/pg_ha/repository.py \
		/usr/local/lib/pg-ha/pg_ha/jobs.py \
		/usr/local/lib/pg-ha/pg_ha/lost_wal.py \
		/usr/local/lib/pg-ha/pg_ha/restore.py \
		/usr/local/lib/pg-ha/pg_ha/copies.py \
		/usr/local/lib/pg-ha/pg_ha/head_start.py \
		/usr/local/lib/pg-ha/pg_ha/member.py \
		/usr/local/lib/pg-ha/pg_ha/last_wal.py \
		/usr/local/lib/pg-ha/pg_ha/phases.py \
		/usr/local/lib/pg-ha/pg_ha/tables.py \
		/usr/local/lib/pg-ha/pg_ha/upgrade.py \
		/usr/local/lib/pg-ha/pg_ha/upgrade_plan.py \
		/usr/local/lib/pg-ha/pg_ha/extensions.py \
		/usr/local/lib/pg-ha/pg_ha/admission.py \
		/usr/local/lib/pg-ha/pg_ha/switchover.py \
		/usr/local/lib/pg-ha/pg_ha/handover.py \
		/usr/local/lib/pg-ha/pg_ha/pause.py \
		/usr/local/lib/pg-ha/pg_ha/pooler.py \
		/usr/local/sbin/pg-ha-serve \
		/usr/local/sbin/pg-ha-guarded \
		/etc/apt/apt.conf.d/60pg-ha \
		/etc/needrestart/conf.d/60-pg-ha.conf \
		/etc/sysctl.d/60-pg-ha.conf \
		/etc/pg-ha/firewall.nft \
		/etc/systemd/system/pg-ha-firewall.service \
		/etc/systemd/system/nftables.service.d/pg-ha.conf \
		/etc/pg-ha/tls/ca.crt \
		/etc/pg-ha/tls/host.pem \
		/etc/pg-ha/tls/etcd-ca.crt \
		/etc/pg-ha/tls/etcd.pem \
		/usr/local/sbin/pg-ha-certificates \
		/etc/systemd/system/pg-ha-certificates.service \
		/etc/systemd/system/pg-ha-certificates.timer \
		/usr/local/sbin/pg-ha-etcdctl \
		/etc/default/etcd \
		/etc/systemd/system/etcd.service.d/pg-ha.conf \
		/etc/sysctl.d/60-pg-ha-postgresql.conf \
		/etc/patroni_env.conf \
		/etc/patroni/application_password \
		/etc/patroni/superuser.sql \
		/etc/patroni/damage.sql \
		/etc/patroni/post_bootstrap.sh \
		/usr/local/sbin/pg-ha-patroni-check \
		/etc/patroni/config.yml \
		/usr/local/sbin/pg-ha-cluster \
		/usr/local/sbin/pg-ha-logins \
		/usr/local/sbin/hactl \
		/etc/systemd/system/patroni.service.d/pg-ha.conf \
		/etc/patroni/strict_mode.conf \
		/etc/patroni/strict_mode.sh \
		/usr/local/sbin/pg-ha-etcd-yield \
		/etc/systemd/system/pg-ha-etcd-yield.service \
		/etc/systemd/system/pg-ha-etcd-yield.timer \
		/usr/local/sbin/pg-ha-divergence \
		/usr/local/sbin/pg-ha-divergence-possible \
		/etc/systemd/system/pg-ha-divergence.service \
		/etc/systemd/system/pg-ha-divergence.timer \
		/usr/local/sbin/pg-ha-strict \
		/etc/systemd/system/pg-ha-strict.service \
		/etc/systemd/journald.conf.d/60-pg-ha.conf \
		/etc/systemd/system/etcd.service.d/pg-ha-sandbox.conf \
		/etc/systemd/system/haproxy.service.d/pg-ha-sandbox.conf \
		/etc/systemd/system/keepalived.service.d/pg-ha-sandbox.conf \
		/etc/systemd/system/patroni.service.d/pg-ha-watchdog.conf \
		/etc/default/prometheus-node-exporter \
		/etc/systemd/system/prometheus-node-exporter.service.d/pg-ha.conf \
		/etc/default/prometheus-postgres-exporter \
		/etc/systemd/system/prometheus-postgres-exporter.service.d/pg-ha.conf \
		/usr/local/sbin/pg-ha-metrics \
		/etc/systemd/system/pg-ha-metrics.service \
		/etc/systemd/system/pg-ha-metrics.timer \
		/usr/local/sbin/pg-ha-backup \
		/etc/pgbackrest/conf.d/secrets.conf \
		/etc/pgbackrest/pgbackrest.conf \
		/etc/pgbackrest/own.pem \
		/etc/pgbackrest/trusted.crt \
		/etc/systemd/system/pgbackrest.service.d/pg-ha.conf \
		/usr/local/sbin/pg-ha-may-fetch \
		/usr/local/sbin/pg-ha-pgbackrest \
		/usr/local/sbin/pg-ha-restore \
		/etc/systemd/system/pg-ha-backup.service \
		/etc/systemd/system/pg-ha-backup.timer \
		/etc/systemd/system/pg-ha-backup-check.service \
		/etc/systemd/system/pg-ha-backup-check.timer \
		/usr/local/sbin/pg-ha-upgrade \
		/usr/local/sbin/pg-ha-extensions \
		/usr/local/sbin/pg-ha-admission \
		/usr/local/sbin/pg-ha-switchover \
		/etc/haproxy/haproxy.cfg \
		/etc/systemd/system/haproxy.service.d/pg-ha.conf \
		/etc/keepalived/check.sh \
		/usr/local/sbin/pg-ha-keep-vip \
		/usr/local/sbin/pg-ha-vip-ready \
		/usr/local/sbin/pg-ha-interface \
		/usr/local/sbin/pg-ha-keepalived-check \
		/etc/keepalived/keepalived.conf \
		/etc/systemd/system/keepalived.service.d/pg-ha.conf \
		/etc/systemd/system/keepalived.service.d/pg-ha-order.conf \
		; do
		remedy="move it elsewhere, or use another host"
		case $file in *-exporter*) remedy="$remedy. To keep your own exporter, regenerate the files with monitoring: none" ;; esac
		[ ! -e "$file" ] || shipped "$file" || complain "$file belongs to another installation: $remedy"
	done
fi
# Before the installation, a folder that isn't a mount point might not exist.
disk_of() { stat -Lc %d "$1" 2>/dev/null || stat -Lc %d /var/lib; }
shares_disk() { [ "$(disk_of "$1")" = "$(disk_of "$2")" ]; }
if ! [ -d "$claim" ] && findmnt --fstab --mountpoint /var/lib/postgresql >/dev/null 2>&1 && ! mountpoint -q /var/lib/postgresql; then
	complain "the disk for /var/lib/postgresql is in /etc/fstab but isn't mounted, so it would hide the data after a reboot: run mount /var/lib/postgresql"
elif ! [ -d "$claim" ] && shares_disk /var/lib/postgresql /var/lib && [ "$(df -Pm /var/lib | awk 'END { print $2 }')" -lt 1215000 ]; then
	note "no disk is mounted at /var/lib/postgresql, and the system disk has less than the estimated 1350 GB. If you have a disk for it, move that folder's files there while its services are stopped"
fi

# start_dates FOLDER: prints when each certificate in a host's folder becomes valid.
start_dates() {
	for file in "$1"/etc/pg-ha/tls/* "$1"/etc/pgbackrest/*.pem; do
		openssl x509 -noout -startdate -in "$file" 2>/dev/null || true
	done
}

check_clock() {
	start=$(echo "$1" | grep -o '[A-Z][a-z][a-z] [0-9 :]* GMT' | date -f - +%s | sort -n | tail -n 1)
	[ -z "$start" ] || [ "$(date +%s)" -ge "$start" ] ||
		complain "this host's clock says $(date -u '+%F %R') UTC, but its certificates are only valid from $(date -ud "@$start" '+%F %R'): correct the clock, for example with timedatectl set-ntp true"
}

# site.yml passes the dates, because it hasn't copied the certificates yet.
check_clock "${4:-$(start_dates "$(dirname "$0")")}"
check_secrets "${5:-$(describe_secrets "$(dirname "$0")")}"

# The files were written for these versions. In other versions, the same setting might mean something
# else.
versions="etcd-server=3.5 patroni=4.0 postgresql-17=17 pgbackrest=2.55 haproxy=3.0 keepalived=2.3"
# These versions are also accepted, as are later releases.
newer="patroni=4.1.3"
newer_fits() {
	for fit in $newer; do
		[ "${fit%%=*}" != "$1" ] || ! dpkg --compare-versions "$2" ge "${fit#*=}" || return 0
	done
	return 1
}
packages() {
	# shellcheck disable=SC2046 # a list of names
	LC_ALL=C apt-cache policy $(echo "$versions" | tr ' ' '\n' | cut -d= -f1) 2>/dev/null | awk -v purpose="$purpose" '
		/^[^ ]/ { name = $1; sub(/:$/, "", name) }
		$1 == "Installed:" { there = $2 }
		$1 == "Candidate:" { print name, (there == "(none)" || purpose == "update") ? $2 : there }'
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

found=$(packages)
# apt might not have read its package lists yet.
if [ "$(printf %s "$found" | grep -vc " (none)$")" -lt "$(echo "$versions" | wc -w)" ]; then
	update || complain "apt-get update failed ($(echo "$said" | head -n 1)): run it and fix the problem that it reports"
	found=$(packages)
fi
for pair in $versions; do
	package=${pair%%=*}
	version=$(echo "$found" | awk -v name="$package" '$1 == name { sub(/^[0-9]+:/, "", $2); print $2 }')
	case $package=$version in
	patroni=4.0.[0-5][!0-9]*) complain "patroni is version $version here, but switchovers with quorum commit need 4.0.6: update the package" ;;
	esac
	case $version in
	"${pair#*=}"[.~+-]*) ;;
	"" | "(none)") complain "apt cannot find the package $package: add an apt source for Debian 13" ;;
	*)
		! newer_fits "$package" "$version" || continue
		complain "$package is version $version here, but these files were tested with ${pair#*=}: use the package from Debian 13"
		;;
	esac
done

if [ ! -d "$claim" ]; then
	# The cluster's ports must be free. Other checks cover the programs that the cluster itself uses.
	for port in 5000 5001 5432 8008 7000 2379 2380 9100 9187 2381 8432; do
		listener=$(ss -Hltnp "sport = :$port" | sed -n 's/.*users:(("\([^"]*\)".*/\1/p' | head -n 1)
		[ "$port" != 5432 ] || continue
		remedy="stop that program, or use another host"
		case $port in 9100 | 9187) remedy="$remedy. To keep your own exporter, regenerate the files with monitoring: none" ;; esac
		case $listener in
		"" | etcd | patroni | haproxy | keepalived | prometheus-*) ;;
		*) complain "port $port is used by $listener: $remedy" ;;
		esac
	done
fi

# needs_in_ufw RULE...: names the rules that an active ufw lacks. It drops packets even if our own table accepts them.
needs_in_ufw() {
	LC_ALL=C ufw status 2>/dev/null | grep -qx 'Status: active' || return 0
	lacking=$(printf 'ufw allow %s\n' "$@" | grep -vxF "$(LC_ALL=C ufw show added)" | paste -sd';' - | sed 's/;/; /g')
	[ -z "$lacking" ] || note "ufw is active, and can block the cluster. Unless your own rules allow its connections, run this here as root: $lacking"
}

needs_in_ufw 'from 192.0.2.0/24 to any port 5000 proto tcp' \
	'from 192.0.2.0/24 to any port 5001 proto tcp' \
	'from 192.0.2.12 to any port 5432 proto tcp' \
	'from 192.0.2.13 to any port 5432 proto tcp' \
	'from 192.0.2.9 to any port 8008 proto tcp' \
	'from 192.0.2.12 to any port 8008 proto tcp' \
	'from 192.0.2.13 to any port 8008 proto tcp' \
	'from 192.0.2.9 to any port 7000 proto tcp' \
	'from 192.0.2.12 to any port 7000 proto tcp' \
	'from 192.0.2.13 to any port 7000 proto tcp' \
	'from 192.0.2.12 to any port 2379 proto tcp' \
	'from 192.0.2.13 to any port 2379 proto tcp' \
	'from 192.0.2.12 to any port 2380 proto tcp' \
	'from 192.0.2.13 to any port 2380 proto tcp' \
	'from 192.0.2.12 proto vrrp' \
	'from 192.0.2.13 proto vrrp' \
	'from 192.0.2.9 to any port 9100 proto tcp' \
	'from 192.0.2.9 to any port 9187 proto tcp' \
	'from 192.0.2.9 to any port 2381 proto tcp' \
	'from 192.0.2.12 to any port 8432 proto tcp' \
	'from 192.0.2.13 to any port 8432 proto tcp' \
	'from 192.0.2.41 to any port 8432 proto tcp'

# With an old data directory, etcd would rejoin its former cluster and never join this one.
if [ ! -d "$claim" ] && [ -d /var/lib/etcd/main/member ]; then
	complain "/var/lib/etcd/main contains data from an earlier cluster: delete it, or move it elsewhere if you might need it"
fi

# The installation masks PostgreSQL's own service and closes ports, which would disable another server on this host.
# A server that looks empty or is stopped might still be in use.
other_postgresql() {
	instead="use another host, and import the data from this one"
	pg_lsclusters -h -s 2>/dev/null | while read -r version name _ status _; do
		if [ -d "$claim" ]; then
			# Earlier releases left the package's cluster in place. A witness can keep a server that was imported.
			[ "$(readlink /etc/systemd/system/postgresql@.service)" != /dev/null ] || continue
			case $status in down*,manual* | down*,disabled*) continue ;; esac
			echo "the installation would disable PostgreSQL $version/$name: once you have imported its data, stop it, and write manual into /etc/postgresql/$version/$name/start.conf"
			continue
		fi
		echo "the installation would disable PostgreSQL $version/$name: $instead. If you don't need its data, delete it with pg_dropcluster --stop $version $name"
	done
	listeners=$(ss -Hltnp | awk '$4 ~ /:5432$/ || /"(postgres|postmaster)"/ { sub(/.*:/, "", $4); print $4 }')
	if [ -d "$claim" ]; then
		for file in /var/lib/postgresql/*/patroni/postmaster.pid; do
			! grep -qs '^post' "/proc/$(head -n 1 "$file" 2>/dev/null)/comm" || return 0
		done
		! echo "$listeners" | grep -qx 5432 || echo "another server listens on port 5432, which Patroni needs: import its data, and stop it"
		return 0
	fi
	for port in $listeners; do
		echo "another server listens on port $port: $instead. If you don't need that server, stop it"
	done
	find -L /var/lib/postgresql /var/lib/pgsql -maxdepth 3 -name PG_VERSION ! -path '/var/lib/postgresql/17/patroni/*' \
		-printf "%h contains data: $instead. If you don't need the data, delete that folder\n" 2>/dev/null || true
	if [ -n "$(find /var/lib/postgresql/17/patroni/ -mindepth 1 -maxdepth 1 ! -name lost+found 2>/dev/null)" ]; then
		echo "/var/lib/postgresql/17/patroni contains data from an earlier cluster: delete it, or use another host if you might need it"
	elif [ -e /var/lib/postgresql/17/patroni/lost+found ] || mountpoint -q /var/lib/postgresql/17/patroni; then
		echo "/var/lib/postgresql/17/patroni is the top folder of a disk, but Patroni must be able to create and rename it: mount that disk at /var/lib/postgresql instead"
	fi
}
# One server can match several checks, and the first one names it best.
other=$(other_postgresql | sed -n 1p)
[ -z "$other" ] || complain "$other"


# Files for another major version would point Patroni at an empty or outdated data directory.
data=/var/lib/postgresql/17/patroni
used=$(sed -n 's,^  data_dir: \(/var/lib/postgresql/[0-9]*/patroni\)$,\1,p' /etc/patroni/config.yml 2>/dev/null || true)
used=${used:-$data}
if [ "$purpose" != upgrade ]; then
	if [ -e /var/lib/pg-ha/pending/upgrade ]; then
		complain "upgrade.yml or rollback.yml was interrupted: run it again"
	elif [ "$used" != "$data" ] && [ -e "$used/PG_VERSION" ]; then
		complain "this host runs PostgreSQL $(cat "$used/PG_VERSION"), but these files are for 17: see UPGRADE.md"
	fi
fi

# With mismatched passwords, members would reject each other after the next restart. To change passwords, use
# rotate.yml. This marker file exists until rotate.yml has finished on this host.
if [ -e /var/lib/pg-ha/pending/passwords ]; then
	complain "a password change did not finish on this host: run ansible-playbook rotate.yml again to complete it"
elif [ -z "$foreign" ] && [ -e "$used/PG_VERSION" ] && [ -e /etc/patroni_env.conf ]; then
	[ "$(sha256sum </etc/patroni_env.conf | cut -d' ' -f1)" = "$1" ] ||
		complain "this host's cluster uses different passwords. If this folder is from a new bundle, run sh prepare.sh --from OLD_DIR first. If you changed the passwords in this folder, run ansible-playbook rotate.yml again"
fi

# The cluster's name and this host's address can't change either, because members would keep the old values until
# they restart. Only reshape.yml can change etcd's members.
if [ -e "$used/PG_VERSION" ] && [ -e /etc/patroni/config.yml ]; then
	for line in 'scope: "main"' 'namespace: /service/' 'name: "pg1"' \
		'connect_address: 192.0.2.11:8008' '- 192.0.2.11:2379' '- 192.0.2.12:2379' '- 192.0.2.13:2379'; do
		case $purpose$line in reshape-*) continue ;; esac
		sed 's/^ *//' /etc/patroni/config.yml | grep -qxF -- "$line" ||
			complain "this host belongs to another cluster (its config.yml has no '$line'): build a new cluster and move the data"
	done
fi

# Only files with a chosen locale have this line. Without the field, later hosts could lack that locale.
if [ -e "$used/PG_VERSION" ] && grep -qsx '  - lc-messages: C.UTF-8' /etc/patroni/config.yml; then
	complain "a running cluster can't change its locale: put locale back into answers.yaml"
fi

# Only the first start creates the application's database and user. Other names would lock the application out.
if [ -e "$used/PG_VERSION" ] && grep -qs '^application_user = ' /etc/pg-ha/host.toml; then
	for line in 'database = "app"' 'application_user = "app"'; do
		grep -qxF "$line" /etc/pg-ha/host.toml || complain "a running cluster can't change to $line: keep the old name, and add others with databaseRoles"
	done
fi

# With strict memory accounting, a new thread in Patroni's API can hang forever. All health checks then fail, but the
# leader keeps its lock.
# Patroni 4.0.8 and later start their threads early (patroni/patroni#3474). If the cluster is already running with
# this setting, only print a warning.
if [ "$(sysctl -n vm.overcommit_memory 2>/dev/null)" = 2 ] &&
	dpkg --compare-versions "$(echo "$found" | awk '$1 == "patroni" { print $2 }')" lt 4.0.8; then
	strict="vm.overcommit_memory is 2 here. This setting can hang the API in this Patroni version, which stops clients from reaching the leader. Set vm.overcommit_memory to 0"
	if [ -d "$claim" ]; then note "$strict"; else complain "$strict"; fi
fi

# The PostgreSQL settings assume this hardware. PostgreSQL can't start if its shared memory exceeds the host's RAM.
# PostgreSQL still runs with slightly less RAM than assumed, so only print a note in that case. A host with 16 GB
# has about 15.5 GB of usable RAM.
advice="enter the size of the smallest database host in the advisor and regenerate the files"
memory=$(awk '$1 == "MemTotal:" { print int($2 / 1024) }' /proc/meminfo)
cores=$(nproc)
disk=$(df -Pm "$(for path in /var/lib/postgresql /var/lib; do [ ! -d $path ] || { echo $path; break; }; done)" | awk 'END { print $2 }')
if [ "$memory" -lt 3033 ]; then
	complain "this host has $memory MB of RAM, but PostgreSQL needs 3033 MB to start. The settings assume 12 GB: $advice"
elif [ "$memory" -lt 11059 ]; then
	note "this host has $memory MB of RAM, but the PostgreSQL settings assume 12 GB: $advice, or the kernel might kill PostgreSQL under load"
fi
[ "$cores" -ge 4 ] ||
	note "this host has $cores cores, but the PostgreSQL settings assume 4: $advice"
[ "$disk" -ge 46080 ] ||
	note "the disk for /var/lib/postgresql has $disk MB, but the PostgreSQL settings assume 50 GB for WAL alone: $advice, or WAL can fill the disk and stop the leader"

# At logout, systemd deletes the shared memory of an account that isn't a system account. New connections then fail,
# and Patroni doesn't notice (PostgreSQL manual, "systemd RemoveIPC").
keeps_shared_memory() {
	if removes=$(busctl get-property org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager RemoveIPC 2>/dev/null); then
		[ "$removes" = "b false" ]
	else
		systemd-analyze cat-config systemd/logind.conf 2>/dev/null | tr -d ' \t' | grep '^RemoveIPC=' | tail -n 1 | grep -Eqi '=(no|false|off|0)$'
	fi
}
if uid=$(id -u postgres 2>/dev/null) && [ "$uid" -ge 1000 ] && ! keeps_shared_memory; then
	problem="postgres is an ordinary account here (UID $uid), so its logout would block new connections: set RemoveIPC=no under [Login] in /etc/systemd/logind.conf, and run systemctl restart systemd-logind"
	if [ -e /var/lib/postgresql/17/patroni/PG_VERSION ]; then note "$problem"; else complain "$problem"; fi
fi

# Check now that the watchdog exists and isn't in use. Otherwise a problem would go unnoticed
# until the watchdog is needed.
[ -d /sys/module/softdog ] || /sbin/modprobe -n -q softdog 2>/dev/null ||
	note "kernel $(uname -r) has no softdog module, which is typical of containers. Failover works without it, but nothing resets this host if Patroni hangs. Your distribution's standard kernel has the module"
held=$(systemctl show -p RuntimeWatchdogUSec --value 2>/dev/null || true)
if [ "${held:-0}" != 0 ]; then
	note "systemd is using the watchdog ($held), which cannot be shared. Remove RuntimeWatchdogSec from /etc/systemd/system.conf and the system.conf.d folder, then reboot"
elif [ "$(cat /sys/class/watchdog/watchdog0/state 2>/dev/null)" = active ] && ! systemctl is-active --quiet patroni; then
	note "another program uses /dev/watchdog: stop its service, such as watchdog or wd_keepalive"
fi

# A running cluster might already have its own monitoring.
if [ -d "$claim" ]; then
	for file in /etc/default/prometheus-node-exporter /etc/default/prometheus-postgres-exporter; do
		[ ! -e "$file" ] || shipped "$file" || grep -q pg-ha "$file" ||
			complain "$file belongs to your own monitoring: stop that service and move the file elsewhere, or regenerate the files without monitoring"
	done
fi

# A running cluster might already have its own pgBackRest.
if [ -d "$claim" ]; then
	for file in /etc/pgbackrest.conf /etc/pgbackrest/pgbackrest.conf; do
		[ ! -e "$file" ] || shipped "$file" || grep -q pg-ha "$file" ||
			complain "$file belongs to your own pgBackRest: stop that service and move the file elsewhere, or regenerate the files without pgBackRest"
	done
fi

[ ! -e /var/lib/pg-ha/pending/restore ] ||
	complain "the restore to $(cat /var/lib/pg-ha/pending/restore) is unfinished: run the same restore.yml command again, or run cancel-restore.yml"

vip_holder() {
	command -v python3 >/dev/null || { note "without python3, nothing checks that the VIP is free"; return; }
	python3 - "$@" <<'PROBE'
"""Prints the MAC address of a foreign machine that has the VIP. Arguments: INTERFACE VIP [OTHER_HOST...]"""

from __future__ import annotations  # RHEL 9 has Python 3.9.

import socket
import struct
import sys
import time

ARP = 0x0806


def probe(own: bytes, wanted: bytes) -> bytes:
    """Returns an ARP probe (RFC 5227). It has no sender address, so it changes no machine's ARP table."""
    header = struct.pack("!6s6s5H", b"\xff" * 6, own, ARP, 1, 0x0800, 0x0604, 1)
    return header + own + bytes(4) + bytes(6) + wanted


def sender(frame: bytes, wanted: bytes) -> bytes | None:
    """Returns the sender's MAC address if the frame is a reply for the wanted address."""
    return frame[22:28] if frame[20:22] == b"\0\2" and frame[28:32] == wanted else None


def holder(raw: socket.socket, address: str) -> bytes | None:
    wanted = socket.inet_aton(address)
    for _ in range(3):
        raw.send(probe(raw.getsockname()[4], wanted))
        end = time.monotonic() + 0.5
        while time.monotonic() < end:
            raw.settimeout(max(0.01, end - time.monotonic()))
            try:
                found = sender(raw.recv(64), wanted)
            except OSError:
                break
            if found:
                return found
    return None


def main(interface: str, vip: str, *others: str) -> None:
    with socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ARP)) as raw:
        raw.bind((interface, ARP))
        found = holder(raw, vip)
        if found and found not in [holder(raw, other) for other in others]:
            print(found.hex(":"))


if __name__ == "__main__":
    main(*sys.argv[1:])
PROBE
}

# With the wrong interface, the network wouldn't learn that the VIP has moved. With the wrong prefix length, the host
# would use the VIP as its source address.
ours="192.0.2.11/24 on ${interface:-any interface}"
case ", $addresses," in
*", $ours,"*)
	# Another machine might already be using the VIP. When you replace a failed host, it is normal for another cluster
	# host to have the VIP. An ARP probe (RFC 5227) doesn't affect the machine that has the address.
	holder=$([ "$known" = "$record" ] || [ "$purpose" = reshape ] || vip_holder "$interface" 192.0.2.100 192.0.2.11 192.0.2.12 192.0.2.13)
	[ -z "$holder" ] || complain "the VIP 192.0.2.100 is already used by the machine with the MAC address $holder: enter a free address and regenerate the files"
	;;
*)
	complain "this host has $addresses, not $ours: enter the correct prefix length for the VIP and regenerate the files"
	;;
esac

# The settings recorded at installation can't change while the cluster is running. Changes are still
# allowed if an earlier attempt didn't start any services.
# reshape.yml can also move the VIP between hosts.
fixed=$known
if [ "$purpose" = reshape ]; then
	[ "${fixed%%, VIP*}" != "$record" ] && [ "$fixed" != "${record%%, VIP*}" ] || fixed=$record
fi
if [ -n "$known" ] && [ "$fixed" != "$record" ] &&
	systemctl is-active patroni etcd haproxy keepalived 2>/dev/null | grep -qx -e active -e activating; then
	if [ "$known" = "$(echo "$record" | sed 's/, TLS//')" ]; then
		complain "TLS can't be enabled while the cluster is running. Regenerate the files without encryption, or follow 'Add TLS to a running cluster' in OPERATIONS.md"
	else
		complain "this host runs $known, but these files are for $record: build a new cluster and move the data"
	fi
fi
refuse_if_any
[ "${2:-}" != look ] || exit 0
[ -d "$claim" ] || { install -d -m 755 "$claim" && echo "claimed"; }
[ -e "$claim/claim" ] && [ "$known" = "$record" ] || echo "$record" >"$claim/claim"
