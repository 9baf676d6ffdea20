@param dev.pghaadvisor.bundle.Cluster cluster
#!/bin/sh
# Installs a host of the cluster ${cluster.name()}. Run it there as root, next to a copy of the host's folder from hosts/.
#   sh install.sh          checks the host, installs the packages and files, and starts the services
#   sh install.sh finish   waits for the cluster and completes it, once the first command has run on every host
#   sh install.sh files    only copies the files, for containers and your own automation
# You can repeat the first two, also after an interruption. They never restart an installed host's services.
set -eu
umask 022
PATH=$PATH:/usr/sbin:/sbin
cd "$(dirname "$0")"
state=/var/lib/pg-ha/install
host=install.sh
refused=

note() { echo "$host: $*" >&2; }
complain() { note "$@"; refused=yes; }
fail() { note "$@"; exit 1; }
addresses() { ip -4 -o address | awk '$2 != "lo" { print $4 " on " $2 }'; }

find_host() {
	for address in $(addresses | cut -d/ -f1); do
		case $address in
		@for(var host : cluster.hosts())
		${host.address()}) host='${host.name()}'; return ;;
		@endfor
		esac
	done
	fail "this host has $(addresses | paste -sd,), which is none of the cluster's addresses: enter the correct ones in the advisor and regenerate the files"
}

check_host() {
${cluster.byHost("config_check")}
}

check_postgresql() {
${cluster.byHost("config_postgresql")}
}

check_unused() {
	data=$(find /var/lib/etcd/ /var/lib/pgbackrest/ -maxdepth 3 '(' -name member -o -name backup.info ')' 2>/dev/null | head -n 1)
	[ -z "$data" ] || complain "$(dirname "$data") contains data: use a new host. If you don't need the data, delete that folder"
	for service in patroni etcd haproxy keepalived pgbouncer; do
		! systemctl -q is-active "$service" || complain "$service is already running: use a new host"
	done
}

install_packages() {
${cluster.byHost("config_packages")}
}

create_folders() {
${cluster.byHost("config_folders")}
}

# Calls one of the next three functions with each file's owner, group, mode and path.
each_file() {
${cluster.byHost("config_files")}
}
require() { [ -e "$folder$4" ] || fail "$folder$4 is missing: run sh prepare.sh on your machine, and copy hosts/$host here again"; }
copy() { install -D -o "$1" -g "$2" -m "$3" "$folder$4" "$4"; }
compare() { cmp -s "$folder$4" "$4" || complain "$4 differs from $folder$4, but this script doesn't change an installed host"; }

set_up_system() {
${cluster.byHost("config_system")}
}

list_services() {
${cluster.byHost("config_start")}
}

# await SERVICE COMMAND...: repeats the command until it succeeds, for up to three minutes.
await() {
	awaited=$1 deadline=$(($(date +%s) + 180))
	shift
	until said=$(timeout 60 "$@" 2>&1); do
		[ "$(date +%s)" -lt "$deadline" ] ||
			fail "$awaited isn't ready after three minutes ($said). Check that sh install.sh has run on every host, and read journalctl -u $awaited"
		sleep 2
	done
}

finish() {
${cluster.byHost("config_finish")}
}

case $* in "" | finish | files) ;; *) fail "usage: sh install.sh [finish | files]" ;; esac
[ "$(id -u)" -eq 0 ] || fail "run this as root"
find_host
list_services
folder=./$host
[ ! -d "hosts/$host" ] || folder=hosts/$host

case $* in
"")
	check_host
	[ -e $state/copied ] || check_postgresql
	[ -e $state/begun ] || check_unused
	each_file require
	[ ! -e $state/copied ] || each_file compare
	[ -z "$refused" ] || fail "nothing was changed"
	if [ ! -e $state/copied ]; then
		mkdir -p $state
		touch $state/begun
		install_packages
		create_folders
		each_file copy
		set_up_system
		touch $state/copied
	fi
	# The services wait for the other hosts, so this script doesn't wait for them.
	for service in $services; do systemctl enable --now --no-block "$service"; done
	echo "$host is installed. When all hosts are, run: sh install.sh finish"
	;;
finish)
	[ -e $state/copied ] || fail "first run: sh install.sh"
	for service in $services; do await "$service" systemctl is-active "$service"; done
	finish
	echo "$host is ready. Delete the copy in $folder, which has secrets."
	;;
files)
	each_file require
	create_folders
	each_file copy
	;;
esac
