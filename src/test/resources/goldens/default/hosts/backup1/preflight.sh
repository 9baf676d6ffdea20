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
	echo "backup1: $*" >&2
	complaints=$((complaints + 1))
}
# Prints a warning without rejecting the host.
note() {
	echo "backup1: note: $*" >&2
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
if ! ip -4 -o addr show | grep -qF ' 192.0.2.41/'; then
	complain "this host does not have the address 192.0.2.41, only $addresses. Enter the correct address in the advisor and regenerate the files, or run this script on the right host"
else
	address=192.0.2.41
	# A second address or network card in the same subnet can take over the route.
	peer=$(printf '%s\n' 192.0.2.11 192.0.2.12 192.0.2.13 | grep -vxF "$address" | head -n 1)
	own=$(ip -4 route get "$peer" 2>/dev/null | sed -n 's/.* src \([^ ]*\).*/\1/p')
	[ -z "$own" ] || [ "$own" = "$address" ] ||
		complain "this host connects to the other hosts from $own, but they only accept $address. Make that address the first one on its interface, and route the cluster's subnet through it"
fi

# If /etc/pg-ha doesn't exist yet, any files at the cluster's paths belong to another installation.
# Unmodified package files are the exception.
claim=/etc/pg-ha
record="cluster main, full design, TLS"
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
shipped() {
	sum=$(dpkg-query -W -f='${Conffiles}\n' 2>/dev/null | awk -v path="$1" '$1 == path { print $2; exit }')
	[ "$(md5sum <"$1" | cut -d' ' -f1)" = "$sum" ]
}
if [ ! -d "$claim" ]; then
	for file in \
		/etc/pg-ha/host.toml \
		/usr/local/lib/pg-ha/pg_ha/__init__.py \
		/usr/local/lib/pg-ha/pg_ha/backup.py \
		/usr/local/lib/pg-ha/pg_ha/archiver.py \
		/usr/local/lib/pg-ha/pg_ha/config.py \
		/usr/local/lib/pg-ha/pg_ha/system.py \
		/usr/local/lib/pg-ha/pg_ha/repository.py \
		/usr/local/lib/pg-ha/pg_ha/jobs.py \
		/usr/local/lib/pg-ha/pg_ha/lost_wal.py \
		/usr/local/lib/pg-ha/pg_ha/pages.py \
		/usr/local/lib/pg-ha/pg_ha/sites.py \
		/usr/local/sbin/pg-ha-serve \
		/usr/local/sbin/pg-ha-guarded \
		/etc/apt/apt.conf.d/60pg-ha \
		/etc/needrestart/conf.d/60-pg-ha.conf \
		/etc/sysctl.d/60-pg-ha.conf \
		/etc/pg-ha/firewall.nft \
		/etc/systemd/system/pg-ha-firewall.service \
		/etc/systemd/system/nftables.service.d/pg-ha.conf \
		/etc/systemd/journald.conf.d/60-pg-ha.conf \
		/etc/default/prometheus-node-exporter \
		/etc/systemd/system/prometheus-node-exporter.service.d/pg-ha.conf \
		/usr/local/sbin/pg-ha-metrics \
		/etc/systemd/system/pg-ha-metrics.service \
		/etc/systemd/system/pg-ha-metrics.timer \
		/usr/local/sbin/pg-ha-backup \
		/etc/pgbackrest/conf.d/secrets.conf \
		/etc/pgbackrest/pgbackrest.conf \
		/etc/pgbackrest/own.pem \
		/etc/pgbackrest/trusted.crt \
		/etc/systemd/system/pgbackrest.service.d/pg-ha.conf \
		/etc/systemd/system/pg-ha-backup.service \
		/etc/systemd/system/pg-ha-backup.timer \
		/etc/systemd/system/pg-ha-backup-check.service \
		/etc/systemd/system/pg-ha-backup-check.timer \
		; do
		remedy="move it elsewhere, or use another host"
		case $file in *-exporter*) remedy="$remedy. To keep your own exporter, regenerate the files with monitoring: none" ;; esac
		[ ! -e "$file" ] || shipped "$file" || complain "$file belongs to another installation: $remedy"
	done
fi
# Before the installation, a folder that isn't a mount point might not exist.
disk_of() { stat -Lc %d "$1" 2>/dev/null || stat -Lc %d /var/lib; }
shares_disk() { [ "$(disk_of "$1")" = "$(disk_of "$2")" ]; }
if ! [ -d "$claim" ] && findmnt --fstab --mountpoint /var/lib/pgbackrest >/dev/null 2>&1 && ! mountpoint -q /var/lib/pgbackrest; then
	complain "the disk for /var/lib/pgbackrest is in /etc/fstab but isn't mounted, so it would hide the data after a reboot: run mount /var/lib/pgbackrest"
elif ! [ -d "$claim" ] && shares_disk /var/lib/pgbackrest /var/lib && [ "$(df -Pm /var/lib | awk 'END { print $2 }')" -lt 2070000 ]; then
	note "no disk is mounted at /var/lib/pgbackrest, and the system disk has less than the estimated 2300 GB. If you have a disk for it, move that folder's files there while its services are stopped"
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
versions="pgbackrest=2.55"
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
	case $version in
	"${pair#*=}"[.~+-]*) ;;
	"" | "(none)") complain "apt cannot find the package $package: add an apt source for Debian 13" ;;
	*)
		complain "$package is version $version here, but these files were tested with ${pair#*=}: use the package from Debian 13"
		;;
	esac
done

if [ ! -d "$claim" ]; then
	# The cluster's ports must be free. Other checks cover the programs that the cluster itself uses.
	for port in 9100 8432; do
		listener=$(ss -Hltnp "sport = :$port" | sed -n 's/.*users:(("\([^"]*\)".*/\1/p' | head -n 1)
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

needs_in_ufw 'from 192.0.2.9 to any port 9100 proto tcp' \
	'from 192.0.2.11 to any port 8432 proto tcp' \
	'from 192.0.2.12 to any port 8432 proto tcp' \
	'from 192.0.2.13 to any port 8432 proto tcp'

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
