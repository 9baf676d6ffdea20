@import dev.pghaadvisor.bundle.Cluster
@param Cluster cluster
!{boolean el = cluster.platform().enterpriseLinux();}
#!/bin/sh
# Installs a host of the cluster ${cluster.name()}. Run it there as root, next to a copy of the host's folder from hosts/.
#   sh install.sh          checks the host, installs the packages and files, and starts the services
#   sh install.sh finish   waits for the cluster and completes it, once the first command has run on every host
#   sh install.sh status   says whether the cluster is healthy, and exits with 1 if it isn't. Run it on a database host
#   sh install.sh files    only copies the files, for containers and your own automation
# You can repeat the first two, also after an interruption. They never restart an installed host's services.
# Each command that reads the copied folder deletes the passwords and keys in it once it has succeeded.
#
# OPERATIONS.md has the steps around these commands.
#   sh install.sh hold                       keeps ordinary updates from replacing the cluster's programs
@if(!cluster.single())
#   sh install.sh switchover [MEMBER]        run on the leader: hands over to that replica, or to one that can take over
#   sh install.sh rebuild                    deletes this replica's data, so that Patroni clones it again
@endif
#
# The advisor prints these commands for a change to a running cluster. You can repeat them too.
#   sh install.sh check FILE...              checks the new and the installed files, and that this member leads or streams
#   sh install.sh recheck FILE...            only checks the files, because a failed change can have stopped this member
#   sh install.sh apply FILE...              checks the new files, replaces the old ones and reloads their services
#   sh install.sh set JSON                   changes the settings that Patroni keeps in etcd
#   sh install.sh wait                       waits until this member leads or streams
#   sh install.sh restart replica            restarts PostgreSQL if this is a replica that needs it
#   sh install.sh restart replica early      does the same, but accepts that lower limits need another restart
#   sh install.sh restart leader MEMBER...   restarts the leader if it needs it, once those members stream
#   sh install.sh list                       lists the members
#
# SECRETS.md has the steps around these commands.
#   sh install.sh certificates               replaces the certificates, restarts etcd and reloads the other services
#   sh install.sh export                     copies this host's secrets to exported-secrets/
@if(!cluster.existingEtcd())
#   sh install.sh etcdctl ARGUMENT...        runs etcdctl for this host's etcd member
@endif
set -eu
@template.system.host.locale()
umask 022
PATH=$PATH:/usr/sbin:/sbin
cd "$(dirname "$0")"
state=/var/lib/pg-ha/install
host=install.sh
refused=

note() { echo "$host: note: $*" >&2; }
complain() { echo "$host: $*" >&2; refused=yes; }
fail() { complain "$@"; exit 1; }
refuse_if_any() { [ -z "$refused" ] || fail "nothing was changed"; }

find_host() {
${Cluster.indented(cluster.ofFirstHost("system/host/addresses"))}
	case ", $addresses" in
	@for(var host : cluster.hosts())
	*", ${host.address()}/"*) host='${host.name()}' address=${host.address()} ;;
	@endfor
	*) fail "this host has $addresses, which is none of the cluster's addresses: enter the correct ones in the advisor and regenerate the files" ;;
	esac
}

### Check a new host

check_distribution() {
${Cluster.indented(cluster.ofFirstHost("system/host/distribution"))}
}

@if(cluster.keepalived())
@template.entry.keepalived.probe(host = cluster.hosts().get(0))
@endif
@template.system.host.clock(tls = cluster.tls())
check_host() {
${Cluster.indented(cluster.ofFirstHost("system/host/source_address"))}
	check_clock "$(start_dates "$folder")"
${cluster.byHost("installer/script/check")}
}

check_postgresql() {
${cluster.byHost("installer/script/postgresql")}
}

check_unused() {
${cluster.byHost("installer/script/ports")}
	data=$(find /var/lib/etcd/ /var/lib/pgbackrest/ -maxdepth 3 '(' -name member -o -name backup.info ')' 2>/dev/null | head -n 1)
	[ -z "$data" ] || complain "$(dirname "$data") contains data: use a new host. If you don't need the data, delete that folder"
	for service in patroni etcd haproxy keepalived pgbouncer; do
		! systemctl -q is-active "$service" || complain "$service is already running: use a new host"
	done
}

@if(el)
# Only fills dnf's cache.
resolve() {
	said=$(LC_ALL=C dnf -qy --downloadonly install "$@" 2>&1) ||
		complain "dnf can't install the packages:
$said
Check that dnf repolist shows EPEL, CRB and PGDG, as README.md describes. If it does, the usual cause is a new minor release of RHEL, for which PGDG hasn't built a dependency yet. Look for it at https://github.com/pgdg-packaging/pgdg-rpms/issues, and repeat this command once it is published"
}

# A newer OpenSSL beside an old OpenSSH stops sshd. dnf waits for its own lock.
check_packages() {
	dnf -qy check-update openssl-libs >/dev/null ||
		complain "OpenSSL is out of date, or dnf can't read its repositories: run dnf -y upgrade, and reboot"
	[ -z "$refused" ] || return 0
${cluster.byHost("installer/script/resolve")}
}
@else
@template.system.packages.update()
resolve() {
	said=$(LC_ALL=C apt-get -s install --no-install-recommends "$@" 2>&1) ||
		complain "apt can't install the packages ($(echo "$said" | grep -E '^E:|Depends:' | paste -sd' ' -)): @template.system.packages.usual_cause(platform = cluster.platform())"
}

check_packages() {
${Cluster.indented(cluster.ofFirstHost("system/packages/refresh"))}
@if(cluster.platform().pgdg())
${cluster.byHost("installer/script/pgdg")}
@endif
	# An interrupted run can leave broken packages, which install_packages repairs.
	if [ -n "$refused" ] || [ -e $state/begun ]; then return 0; fi
${cluster.byHost("installer/script/resolve")}
}

@template.system.host.ufw()
check_ufw() {
${cluster.byHost("system/host/ufw_rules")}
}
@endif


### Install it

@if(!el)
@template.system.packages.apt_install()
@endif
install_packages() {
${cluster.byHost("installer/script/packages")}
}

# An ordinary update would restart the programs on all hosts at about the same time.
hold_packages() {
@if(el)
	dnf install -y python3-dnf-plugin-versionlock
	held=$(rpm -qa --qf '%{NAME}\n' | grep -Ex '${cluster.plan().shape().heldPackages()}')
	# A lock names one version, so an update needs a new one.
	echo "$held" | xargs dnf -q versionlock delete
	echo "$held" | xargs dnf -q versionlock add
	# Without this file, an update of Patroni's RPM restarts Patroni (pgdg-rpms, patroni.spec).
	! runs_here patroni || touch /etc/patroni/no-restart-on-upgrade
@else
	@template.system.packages.hold(shape = cluster.plan().shape())${""}
@endif
}

create_folders() {
${cluster.byHost("installer/script/folders")}
}

# Calls a function with each file's owner, group, mode and path.
each_file() {
${cluster.byHost("installer/script/files")}
}
require() { [ -e "$folder$4" ] || fail "$folder$4 is missing: run sh prepare.sh on your machine, and copy hosts/$host here again"; }
copy() { install -D -o "$1" -g "$2" -m "$3" "$folder$4" "$4"; }
validate() { check_file "$4"; }
# An earlier run has deleted the copies of the secrets that it installed.
require_installed_or_copied() { { [ -e $state/copied ] && [ -e "$4" ] && list_secrets | grep -qxF "$4"; } || require "$@"; }
compare() { [ ! -e "$folder$4" ] || cmp -s "$folder$4" "$4" || complain "$4 differs from $folder$4, but this script doesn't change an installed host"; }

@template.installer.script.checkers(cluster = cluster)
set_up_system() {
${cluster.byHost("installer/script/system")}
}

@if(el)
# Prints the zone whose rules apply to this host's address.
own_zone() {
	device=$(ip -o address show to "$address" | awk '{ print $2; exit }')
	zone=$(firewall-cmd --get-zone-of-interface="$device" 2>/dev/null) || zone=$(firewall-cmd --get-default-zone)
	echo "$zone"
}

allow() {
	what=$1
	shift
	for source; do firewall-cmd -q --permanent --zone="$zone" --add-rich-rule="rule family=ipv4 source address=$source $what accept"; done
}

open_ports() {
	zone=$(own_zone)
	! firewall-cmd --get-active-zones | grep -q 'sources: *[^ ]' ||
		note "firewalld assigns some addresses to zones of their own. If they include the cluster's hosts or applications, copy the rules from firewall-cmd --zone=$zone --list-rich-rules to those zones"
${cluster.byHost("installer/script/firewalld")}
	firewall-cmd -q --reload
}

${""}
@endif
list_services() {
${cluster.byHost("installer/script/start")}
}

### Wait for the cluster

# await SERVICE COMMAND...: repeats the command until it succeeds. Fails after three minutes without progress.
await() {
	awaited=$1 deadline=$(($(date +%s) + 180)) tries=0 shown=''
	shift
	until said=$("$@" 2>&1); do
		tries=$((tries + 1))
		if [ $((tries % 10)) -eq 0 ] || [ "$(date +%s)" -ge "$deadline" ]; then
			doing=$(member_work)
			if [ -n "$doing" ] && [ "$doing" != "$shown" ]; then
				echo "$host: $doing"
				deadline=$(($(date +%s) + 180)) shown=$doing
			fi
			[ "$(date +%s)" -lt "$deadline" ] ||
				fail "$awaited isn't ready after three minutes without progress ($said). Check that every host is installed, read journalctl -u $awaited, and repeat this command"
		fi
		sleep 2
	done
}

@template.installer.script.members(cluster = cluster)
@if(cluster.keepalived())
# The firewall only lets applications use the VIP. An attempt still shows whether a host answers for that address.
vip_is_up() {
	[ -z "$(ip -o address show to ${cluster.vip()})" ] || return 0
	curl --noproxy '*' -s -m 1 -o /dev/null http://${cluster.vip()}:9/ || :
	ip neighbour show to ${cluster.vip()} | grep -q lladdr || { echo "no host has the VIP ${cluster.vip()}"; return 1; }
}

@endif
@template.installer.script.status(cluster = cluster)
finish() {
${cluster.byHost("installer/script/finish")}
}

@if(!cluster.single())
### Move the leader, or rebuild a replica

@template.installer.script.leadership(cluster = cluster)
@endif
### Change a running cluster

@template.installer.script.change(cluster = cluster)
### Protect the secrets

@template.installer.script.secrets(cluster = cluster)
### Start here

case $* in
"" | finish | status | files | check | "check "* | "apply "* | "set {"* | "restart replica" | "restart leader "* | list | certificates | export) ;;
hold${cluster.single() ? "" : " | switchover | \"switchover \"* | rebuild"}) ;;
recheck | "recheck "* | wait | "restart replica early"${cluster.existingEtcd() ? "" : " | \"etcdctl \"*"}) ;;
*) fail "usage: sh install.sh [finish | status | files]. The top of the script lists the commands for a change" ;;
esac
[ "$(id -u)" -eq 0 ] || fail "run this as root"
find_host
list_services
folder=./$host
[ -d "$folder/etc" ] || [ ! -d "hosts/$host" ] || folder=hosts/$host
verb=@raw${1:-}@endraw
[ $# -eq 0 ] || shift
case $verb in "" | files | check | recheck | apply | certificates) refuse_other_layout; refuse_other_secrets ;; esac

case $verb in
"")
	check_distribution
	refuse_if_any
	check_host
	[ -e $state/copied ] || check_postgresql
	[ -e $state/begun ] || check_unused
	each_file require_installed_or_copied
	[ ! -e $state/copied ] || each_file compare
	[ -e $state/copied ] || [ -n "$refused" ] || check_packages
	refuse_if_any
	if [ ! -e $state/copied ]; then
		mkdir -p $state
		touch $state/begun
		install_packages
		create_folders
		each_file copy
		hold_packages
		each_file validate
		[ -z "$refused" ] || fail "no service was started"
		set_up_system
		touch $state/copied
	fi
	# The services wait for the other hosts, so this script doesn't wait for them.
	for service in $services; do systemctl enable --now --no-block "$service"; done
	@if(!el)
	check_ufw
	@endif
	echo "$host is installed. When all hosts are, run: sh install.sh finish"
	;;
finish)
	[ -e $state/copied ] || fail "first run: sh install.sh"
	for service in $services; do await "$service" systemctl is-active "$service"; done
	finish
	echo "$host is ready."
	;;
status) status ;;
hold) hold_packages ;;
@if(!cluster.single())
switchover) switch_over "$@" ;;
rebuild) rebuild ;;
@endif
files)
	each_file require
	create_folders
	each_file copy
	;;
check | recheck)
	check_design "$@"
	check_change "$@"
	case $verb:$services in check:*patroni*) role >/dev/null || fail "nothing was changed. Read journalctl -u patroni, and fix this member first. If these commands take back the change that stopped it, replace check with recheck in them" ;; esac
	echo "$host passes its checks."
	;;
apply)
	check_change "$@"
	apply "$@"
	echo "$host has applied $*"
	;;
certificates)
	each_file require
	install_certificates
	echo "$host uses the certificates in $folder"
	;;
export) export_secrets ;;
@if(!cluster.existingEtcd())
etcdctl) ask_etcd "$@" ;;
@endif
set) printf %s "$1" | ctl edit-config --quiet --force --apply - ;;
wait) await patroni role ;;
restart) restart "$@" ;;
list) ctl list ;;
esac
case $verb in "" | finish | files | check | recheck | apply | certificates) delete_copied_secrets ;; esac
