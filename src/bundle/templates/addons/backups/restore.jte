@import dev.pghaadvisor.component.addons.Backups
@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.Cluster cluster
#!/bin/sh
# Restores the backups of the cluster ${cluster.name()}. Run it as root on a database host, as RESTORE.md describes.
#   sh restore.sh practice TIME   starts a restored copy beside the cluster, and writes nothing to the repository
#   sh restore.sh discard         stops and deletes that copy
#   sh restore.sh cluster TIME    once every member is stopped: restores a copy, and starts this host as its leader
#   sh restore.sh compare         checks that the archive has this stopped member's commits, if cluster latest asks for that
#   sh restore.sh rejoin          afterwards, on each other host: clones the new leader
# TIME is a time such as 2030-01-31T14:05:00Z, or latest. With reachable, a restore can end at a gap in the archive.
# A backup's label after TIME chooses that backup. The cluster is only restored from a damaged one if you name it.
# No command deletes a member's data, and you can repeat each one after an interruption.
#
# Files in the work folder:
#   hba, settings, log   belong to the copy's server. The next restore replaces them.
#   interrupted          names the backup that was being restored when the connection was lost. The next run removes it.
#   restored             identifies a complete copy and its target, until Patroni has started on it
set -eu
export LC_ALL=C PATH="$PATH:/usr/sbin:/sbin"
cd /
cluster='${cluster.name()}'
members='${String.join(" ", cluster.names(Role.POSTGRESQL))}'
patroni_file=${cluster.platform().paths().patroni()}
data=${cluster.dataDir()}
bin=${cluster.platform().binDir()}
wal_command=${Backups.WAL}
work=${Backups.STATE}/restore
home=$(dirname $data)
copy=$home/restore.sh.tmp
port=5499
max_wal_mb=${cluster.plan().postgres().megabytes("max_wal_size")}
wal_disk_mb=${cluster.plan().inventory().walDiskGb() * 1024}
# A restore deletes its copy if fewer bytes are free, because the member shares the disk.
least_free=$((256 << 20))

fail() { echo "restore.sh: $*" >&2; exit 1; }
# The copy's server outlives this script, so it must not inherit the lock.
as_postgres() { runuser -u postgres -- "$@" 9>&-; }
runs() { as_postgres $bin/pg_ctl status -D "$1" >/dev/null 2>&1; }
control() { $bin/pg_controldata "$1" 2>/dev/null | sed -n "s/^$2: *//p"; }

@template.installer.script.ctl(cluster = cluster)
# answering PATH: prints the addresses of the members whose Patroni answers this request with success.
answering() {
	@for(var member : cluster.view().members(Role.POSTGRESQL))
	! ${cluster.view().curlToPatroni()} -fs -m 3 -o /dev/null "${cluster.urls().patroni(member.address())}$1" || echo ${member.address()}
	@endfor
}

@template.addons.backups.patiently()
@template.addons.backups.damage()
@template.addons.backups.restore_member()
@template.addons.backups.restore_copy()
### Replace the cluster's data

# The shared settings return to those in Patroni's file, which can have limits that the backup's cluster lacked.
exempt_superuser() {
	as_postgres $bin/psql -p $port -Xqw -v ON_ERROR_STOP=1 -o /dev/null <<'SQL'
@template.cluster.patroni.superuser(host = cluster.view())SQL
}
@raw
require_stopped_here() {
	! systemctl -q is-active patroni || fail "Patroni is running on this host, so nothing was changed. Follow the steps in RESTORE.md"
	# In maintenance mode, Patroni leaves PostgreSQL running.
	! runs $data || fail "PostgreSQL is still running on this host. Stop it: runuser -u postgres -- $bin/pg_ctl stop -D $data"
}

require_stopped() {
	require_stopped_here
	running=$(answering /patroni | xargs)
	[ -z "$running" ] || fail "Patroni is running on $running, so nothing was changed. Stop it there"
	listed=$(ctl list -f tsv) || fail "etcd doesn't answer, so nothing was changed. Start it on most of its hosts"
	case $listed in *"	Leader	"*) fail "a member still holds the leader lock, so nothing was changed. Stop it, and try again in a minute" ;; esac
}

set_aside() {
	[ -e $data ] || return 0
	aside=$home/before-restore-$(date +%Y%m%d-%H%M%S)
	mv -T $data "$aside"
	echo "This host's previous data is in $aside."
}

# Any start of PostgreSQL changes this line.
identity() { $bin/pg_controldata "$1" 2>/dev/null | cksum; }
is_restored() { [ -e "$1/PG_VERSION" ] && grep -qsxF "$(identity "$1")" $work/restored; }

# Succeeds if an earlier run for this target had begun to replace the data.
was_interrupted() {
	grep -qsxF "${moment:-$target}$wanted" $work/restored || return 1
	if [ -e $data ]; then is_restored $data; else is_restored "$copy"; fi
}

close_copy() {
	exempt_superuser
	as_postgres $bin/pg_ctl stop -s -D "$copy" -t 86400
	mv "$copy/postgresql.auto.conf.kept" "$copy/postgresql.auto.conf"
	# Patroni would take its shared settings from this file, as they were during the backup.
	rm -f "$copy/patroni.dynamic.json"
	printf '%s\n' "${moment:-$target}$wanted" "$(identity "$copy")" >$work/restored
	sync $work/restored
	# A host might have rebooted meanwhile.
	require_stopped
}

lead() {
	trap '' HUP INT TERM
	echo "Starting this host with the restored data. Ctrl-C is ignored from here on."
	if ! is_restored $data; then
		set_aside
		mv -T "$copy" $data
		sync "$home"
	fi
	# Without data and without keys in etcd, Patroni would create an empty cluster. So the keys go last.
	printf '%s\n' $cluster 'Yes I am aware' | ctl remove $cluster >/dev/null ||
		fail "this host has the restored data, but the old cluster is still in etcd. Repeat this command"
	systemctl start patroni
	rm $work/restored
	for _ in $(seq 90); do
		[ -z "$(answering /primary)" ] || return 0
		sleep 2
	done
	fail "this host has the restored data, but doesn't lead yet. Read journalctl -u patroni"
}

### Start here

compared=''
for word; do
	shift
	case $word in *=*) compared="$compared $word" ;; *) set -- "$@" "$word" ;; esac
done
case $#:${1:-} in
[23]:practice | [23]:cluster) read_target "$2" "${3:-}" ;;
1:compare) read_target latest '' ;;
1:discard | 1:rejoin) ;;
*) fail "usage: sh restore.sh practice TIME [LABEL] | discard | cluster TIME [LABEL] [HOST=WORD...] | compare | rejoin. TIME is latest, or a time such as 2030-01-31T14:05:00Z" ;;
esac
[ "$(id -u)" -eq 0 ] || fail "run this as root"
{ grep -qsxF "[$cluster]" /etc/pgbackrest/pgbackrest.conf && [ -x $wal_command ]; } || fail "run this on a database host of the cluster $cluster"
exec 9>/run/restore.sh.lock
flock -n 9 || fail "another restore.sh is running on this host"

case $1 in
practice)
	restore_copy practice
	echo "To look at the copy, run: runuser -u postgres -- $bin/psql -p $port DATABASE"
	echo "To delete it, run: sh restore.sh discard"
	;;
discard) discard ;;
compare)
	require_stopped
	read_repository
	! is_member || require_commits_archived
	echo "The archive has every commit of this host. Add this to the restore's command: $(own_name)=$(receipt "$(own_name)")"
	;;
cluster)
	require_stopped
	if ! was_interrupted; then
		restore_copy cluster
		close_copy
	fi
	lead
	echo "This host leads with the restored data. Continue with the next step in RESTORE.md."
	show_room_for_wal 0
	;;
rejoin)
	require_stopped_here
	[ -n "$(answering /primary)" ] || fail "the cluster has no leader, so nothing was changed. First restore one host"
	discard
	size=$(bytes_in $data/base)
	require_space "$size"
	show_room_for_wal "$size"
	trap '' HUP INT TERM
	set_aside
	systemctl start patroni
	echo "This host is cloning the leader."
	;;
esac@endraw
