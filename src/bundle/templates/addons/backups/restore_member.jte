@raw### Compare the archive with this host's member

# A new host's empty database knows nothing about the backups, and neither does a restored copy that never led.
is_member() { [ "$(control $data 'Database system identifier')" = "$system" ] && ! is_restored $data; }
is_shut_down() { [ "$(control "$1" 'Database cluster state')" = 'shut down' ]; }
own_segments() { find $data/pg_wal/ -regextype egrep -regex '.*/[0-9A-F]{24}' -printf '%f\n' | sort; }
own_timeline() { own_segments | tail -n 1 | cut -c1-8; }
queued() { find $data/pg_wal/archive_status -name '*.ready' -printf '%f\n' | sed 's/[.]ready$//' | sort; }

# A leader that was replaced has WAL that the cluster has discarded.
led_last() {
	is_member && [ ! -e $data/standby.signal ] && own=$(own_timeline) || return 1
	[ "$(printf '%s\n' "$stored" "$own" | grep -oE '^[0-9A-F]{8}' | sort | tail -n 1)" = "$own" ]
}
has_archived_everything() { led_last && is_shut_down $data && [ -z "$(queued)" ]; }

# Only a clean shutdown closes the last WAL segment and queues it (PostgreSQL, xlog.c, ShutdownXLOG). If a step fails
# here, compare_with_member names the loss.
archive_the_rest() {
	[ "$target" != reachable ] && led_last || return 0
	if ! is_shut_down $data; then
		echo "PostgreSQL didn't stop cleanly. Running crash recovery, so that its last commits can be archived."
		as_postgres $bin/postgres --single -D $data template1 </dev/null >/dev/null || true
	fi
	[ -n "$(queued)" ] || return 0
	for name in $(find $data/pg_wal/ -name "$own.history" -printf '%f\n') $(queued); do
		echo "Archiving $name."
		repository --no-archive-async --reset-archive-push-queue-max archive-push "$data/pg_wal/$name" || break
		status=$data/pg_wal/archive_status/$name
		[ ! -e "$status.ready" ] || mv "$status.ready" "$status.done"
	done
	read_repository
}

# Prints the time of this member's last commit, if it is after the archive's end. A recycled segment has no records.
unarchived_commit() {
	for name in $(own_segments | awk -v newest="$newest" '$1 "" > newest ""' | tac); do
		TZ=UTC $bin/pg_waldump --rmgr=Transaction "$data/pg_wal/$name" 2>/dev/null |
			sed -En 's/.*desc: COMMIT(_PREPARED [0-9]+:)? ([^;]*).*/\2/p' | tail -n 1 | grep . && break
	done
	return 0
}

compare_with_member() {
	[ "$target" != reachable ] && is_member || return 0
	own=$(own_timeline)
	[ "$timeline" -le $((0x${own:-FFFFFFFF})) ] ||
		fail "the repository has timeline $(printf %08X "$timeline"), but this host is on $own. See 'The repository has a stray timeline' in RESTORE.md"
	[ "$target" = latest ] && ! runs $data || return 0
	# A file's status says nothing on a replica, or after pgBackRest has dropped it.
	last=$(find $data/pg_wal/archive_status -regextype egrep -regex '.*/[0-9A-F]{24}[.](ready|done)' -printf '%.24f\n' | sort | tail -n 1)
	[ ! -f "$data/pg_wal/$last" ] || echo "$stored" | grep -q "/$last-$(sha1sum <"$data/pg_wal/$last" | cut -c1-40)" ||
		fail "the repository lacks this host's $last. Start the cluster and fix archiving, or accept losing its last commits with reachable"
	require_commits_archived
}

require_commits_archived() {
	last=$(unarchived_commit)
	[ -z "$last" ] ||
		fail "the repository lacks this host's last commits, up to $last. To archive them, run restore.sh cluster on the former leader, or start the cluster so that another host leads. To restore without them, enter reachable"
}

### Compare the archive with the other members

own_name() { sed -n 's/^name: "*\([^"]*\).*/\1/p' $patroni_file; }

# Each line of Patroni's history has a timeline that has ended.
has_newest_timeline() {
	ended=$(ctl history -f tsv | awk '$1 ~ /^[0-9]+$/ { ended = $1 } END { print ended + 0 }')
	[ $((0x$own)) -gt "$ended" ]
}

# receipt MEMBER: stopped members can't ask each other, so the administrator carries this word. It changes once the
# cluster has had another leader, or has archived more.
receipt() { { echo "$1 $system $newest"; ctl history -f tsv; } | cksum | cut -d' ' -f1; }

# Only the last leader is sure to have every commit that any member has.
require_others_compared() {
	[ "$target" = latest ] || return 0
	! led_last || ! has_newest_timeline || return 0
	unknown=''
	for member in $members; do
		case "$compared $(own_name)=lost " in
		*" $member=lost "* | *" $member=$(receipt "$member") "*) ;;
		*) unknown="$unknown $member" ;;
		esac
	done
	[ -z "$unknown" ] ||
		fail "this host wasn't the last leader, and these hosts might have commits that the archive lacks:$unknown. Nothing was changed. Run sh restore.sh compare on each, and add the word that it prints to this command. For a host whose data is lost, add HOST=lost"
}

# PostgreSQL takes the first timeline without a history file, and the repository might lack the newest ones.
take_histories() { ! is_member || find $data/pg_wal/ -name '*.history' -exec cp -p {} "$copy/pg_wal" ';'; }@endraw
