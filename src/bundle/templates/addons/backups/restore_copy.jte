@raw### Restore a copy

repository() { as_postgres pgbackrest --stanza=$cluster "$@"; }

# Sets $target and $wanted, and for a time also $seconds and $moment.
read_target() {
	target=$1 wanted=$2 seconds='' moment=''
	case $target in latest | reachable) return ;; esac
	if ! printf '%s\n' "$target" | grep -qixE ' *[0-9]{4}-[0-9-]{5}[T ][0-9:.]{5,} ?(Z|UTC|GMT|[+-][0-9:]{2,5}) *' ||
		! seconds=$(date -d "$target" +%s 2>/dev/null); then
		fail "enter latest, or a time with its zone, such as 2030-01-31T14:05:00Z or 2030-01-31T15:05:00+01:00"
	fi
	[ "$seconds" -le "$(date +%s)" ] || fail "$target is in the future. It is now $(date -Iseconds)"
	# Rust's date drops leading zeros from %6N.
	moment=$(date -u -d "$target" '+%F %T.%N+00')
}

# Ctrl-C also reaches the copy's server, so it can end by itself between the check and the stop.
stop_copy() { ! runs "$copy" || as_postgres $bin/pg_ctl stop -s -D "$copy" -m immediate || ! runs "$copy"; }

discard() {
	stop_copy
	rm -rf $work/interrupted "$copy"
}

# After a lost connection, the same command reuses the fetched files.
keep_for_next_run() {
	trap - EXIT
	trap '' HUP PIPE
	echo "$label" >$work/interrupted
	stop_copy
	exit 1
}

# Without one of these files, pgBackRest refuses to reuse a folder.
can_continue() {
	grep -qsxF "$label" $work/interrupted && [ ! -e "$copy/postmaster.pid" ] &&
		{ [ -e "$copy/backup.manifest" ] || [ -e "$copy/PG_VERSION" ]; }
}

bytes_in() { du -sB1 "$1" 2>/dev/null | cut -f1 | grep . || echo 0; }

smaller() { echo $(($1 < $2 ? $1 : $2)); }
free_bytes() { df -B1 --output=avail "$home" | tail -n 1; }

# require_space BYTES
require_space() {
	free=$(free_bytes)
	[ "$free" -gt "$1" ] ||
		fail "$home on $(uname -n) needs $(($1 >> 20)) MB, but only has $((free >> 20)) MB free. Delete copies there that you no longer need, or use the space of this member's data. See 'The disk is too small for a second copy' in RESTORE.md"
}

# The copy keeps the WAL since its last checkpoints, which the leader spaced by max_wal_size. It can also grow.
require_space_for_copy() {
	margin=$(smaller $((size / 10)) $((2 * max_wal_mb << 20)))
	kept_wal=$(smaller $(($(segments_since_backup) << 24)) $((max_wal_mb << 20)))
	[ "$margin" -ge "$kept_wal" ] || margin=$kept_wal
	missing=$((size - $(bytes_in "$copy")))
	require_space $((missing + margin + least_free))
	show_room_for_wal $missing
}

# A segment's name has eight digits for the timeline, and then its position.
segments_since_backup() {
	echo "$stored" | sed -n 's,.*/[0-9A-F]\{8\}\([0-9A-F]\{16\}\)-.*,\1,p' | sort -u |
		awk -v first="${first_segment#????????}" '$1 "" >= first ""' | wc -l
}

# show_room_for_wal BYTES: the restore has yet to write that much.
show_room_for_wal() {
	room=$((($(free_bytes) - $1) >> 20)) advice=''
	[ $room -ge $wal_disk_mb ] ||
		advice=", less than the planned $wal_disk_mb MB. A full disk stops PostgreSQL, so enlarge it, or delete before-restore-* once you have checked the data"
	echo "The restore leaves $room MB free for WAL on $(uname -n)$advice."
}

# every_minute COMMAND: prints progress until the next call of enough, or until this script ends.
every_minute() {
	(
		ticks=0
		while sleep 1 && kill -0 $$ 2>/dev/null; do
			ticks=$((ticks + 1))
			[ $((ticks % 60)) -ne 0 ] || "$1"
		done
	) 9>&- &
	reporter=$!
}
enough() { kill "$reporter" 2>/dev/null || true; }
show_fetched() { echo "Fetched $(($(bytes_in "$copy") >> 20)) of $((size >> 20)) MB."; }
show_replayed() { echo "The archive ends with $newest. PostgreSQL says: $(tail -n 1 $work/log)"; }

# Sets $stored to the archive's files, and $backups to a line for each backup that ended before the target.
read_repository() {
	info=$(repository info --output=json) || fail "the repository can't be read, so nothing was changed: $info"
	case $info in *CryptoError* | *FormatError*) fail "the repository can't be decrypted, so nothing was changed. Install the secrets/backup-passphrase that it was created with" ;; esac
	system=$(printf %s "$info" | sed -n 's/.*"system-id":\([0-9]*\).*/\1/p')
	archive=$(repository repo-ls archive/$cluster | grep -xE '[0-9]+-[0-9]+' | sort -t- -k2n | tail -n 1)
	[ -n "$archive" ] || fail "the repository is empty or doesn't answer, so nothing was changed"
	archive=archive/$cluster/$archive
	stored=$(repository repo-ls --recurse "$archive")
	newest=$(echo "$stored" | sed -n '/tmp$/d; s,.*/\([0-9A-F]\{24\}\)-.*,\1,p' | tail -n 1)
	# The columns are the last timeline, the size, the label, the last position, the end's time, the first segment,
	# and whether a file failed its page check.
	backups=$(printf '%s\n' "$info" | sed 's/"archive":{"start"/\n/g' | grep "^:.*\"database\":{\"id\":${archive##*-}," |
		sed -E 's/^:"([^"]*)","stop":"(.{8}).*"error":([a-z]+).*[}],"size":([0-9]+).*"label":"([^"]+)".*"stop":"([^"]+)".*"stop":([0-9]+).*/\2 \4 \5 \6 \7 \1 \3/' |
		awk -v target="$seconds" 'target == "" || $5 < target + 0')
	[ -n "$backups" ] || fail "there is no backup${moment:+ from before that time}, so nothing was changed"
}

# Sets $timeline to the newest one, or to the last one before an earlier restore that undid the target time.
choose_timeline() {
	timeline=$((0x$(echo "$backups" | tail -n 1 | cut -c1-8))) forks=''
	for history in $(echo "$stored" | grep -x '.\{8\}[.]history'); do
		[ $((0x${history%.*})) -ge "$timeline" ] || continue
		text=$(repository repo-get "$archive/$history")
		if [ -n "$moment" ] && [ $((0x${history%.*})) -gt "$timeline" ] && echo "$text" | tail -n 1 | cut -f3 | grep -qE '^(before|after)'; then
			entry=$(repository repo-ls --output=json "$archive/$history")
			[ "$(echo "$entry" | sed 's/.*"time":\([0-9]*\).*/\1/')" -le "$seconds" ] || break
		fi
		timeline=$((0x${history%.*})) forks=$text
	done
}

position() { echo $((0x${1%/*} * 4294967296 + 0x${1#*/})); }

# Prints the backups that lead to the timeline. pgBackRest would also take one from a time that an earlier restore undid.
usable_backups() {
	echo "$backups" | while read -r last size label end rest; do
		fork=$(echo "$forks" | awk -v parent=$((0x$last)) '$1 == parent { print $2 }')
		if [ $((0x$last)) -eq "$timeline" ] || [ "$(position "$end")" -le "$(position "${fork:-0/0}")" ]; then
			echo "$label $size $rest"
		fi
	done
}

# Sets $label, $size, $first_segment and $damaged.
choose_backup() {
	usable=$(usable_backups)
	[ -n "$usable" ] ||
		fail "the repository has timeline $(printf %08X "$timeline"), but no backup leads there. See 'The repository has a stray timeline' in RESTORE.md"
	read -r label size _ first_segment flagged <<END
$(echo "$usable" | awk -v wanted="$wanted" 'wanted == "" || $1 == wanted' | tail -n 1)
END
	[ -n "$label" ] || fail "no backup named $wanted leads to that target, so nothing was changed"
	damaged=''
	[ "$flagged" = false ] || damaged=$(damaged_files "$label")
}

# Every member would get the backup's damage.
require_clean_or_named() {
	[ -n "$damaged" ] && [ -z "$wanted" ] || return 0
	clean=$(echo "$usable" | awk '$5 == "false" { print $1 }' | tail -n 1)
	instead="To start from the last clean backup, add $clean to this command."
	[ -n "$clean" ] || instead='No backup is clean.'
	fail "backup $label has damaged pages in $damaged, and a restore would copy them to every host, so nothing was changed. $instead To accept the damage, add $label. See 'Damaged pages' in RESTORE.md"
}

fetch_files() {
	# With --delta, pgBackRest keeps each file whose checksum is right.
	delta=--delta
	[ -n "$(ls "$copy")" ] || delta=--no-delta
	# Since 2.60, pgBackRest stops at a damaged page. Earlier versions refuse the option that prevents it.
	despite_damage=$(repository help restore | sed -n 's/^ *--checksum-page-error .*/--no-checksum-page-error/p')
	# A restore empties its spool folder, so it must not get the member's.
	repository restore $delta ${despite_damage:+"$despite_damage"} --set="$label" --pg1-path="$copy" --spool-path=$work --target-timeline=current
}

fetch_backup() {
	require_space_for_copy
	echo "Fetching backup $label ($((size >> 20)) MB), to follow timeline $timeline."
	install -d -o postgres -g postgres -m 700 "$copy" $work
	every_minute show_fetched
	patiently fetch_files || fail "the backup couldn't be fetched, so nothing was changed"
	enough
	# pgBackRest's recovery settings would override Patroni's, and those from ALTER SYSTEM could redirect the copy's log.
	sed -i '/^# Recovery settings generated by pgBackRest/,$d' "$copy/postgresql.auto.conf"
	mv "$copy/postgresql.auto.conf" "$copy/postgresql.auto.conf.kept"
}

# The cluster's settings would double the reserved memory, archive this timeline, and run subscriptions and scheduled jobs.
write_settings() {
	# A number needs the timeline's history file, which a repository that was created later doesn't have.
	follow=current
	[ -z "$forks" ] || follow=$timeline
	# check_complete can't tell a file that was read ahead from one that was replayed.
	case $stored in *.clash*) prefetch=off ;; *) prefetch=try ;; esac
	echo 'local all postgres peer' | as_postgres tee $work/hba >/dev/null
	as_postgres tee $work/settings >/dev/null <<END
data_directory = '$copy'
hba_file = '$work/hba'
ident_file = '/dev/null'
listen_addresses = ''
port = $port
huge_pages = off
autovacuum = off
max_logical_replication_workers = 0
wal_log_hints = on
archive_mode = $1
# Without hot standby, PostgreSQL accepts lower limits than the leader had.
hot_standby = off
max_prepared_transactions = $(control "$copy" 'max_prepared_xacts setting')
# These two size the lock table, which a table with many partitions needs.
max_connections = $(control "$copy" 'max_connections setting')
max_locks_per_transaction = $(control "$copy" 'max_locks_per_xact setting')
restore_command = '$wal_command need %f %p'
recovery_prefetch = $prefetch
recovery_target_timeline = $follow
recovery_target_time = '$moment'
recovery_target_action = promote
END
}

replayed() { grep -q "restored log file \"$1\"" $work/log; }

# PostgreSQL only knows that it has reached a time when it finds a later commit.
explain_early_end() {
	replayed "$newest" ||
		fail "the archive has a gap before that time, after the commit from $commit. Enter an earlier time, or see 'Gaps' in RESTORE.md"
	fail "the archive has no commit after that time yet. Its last one is from $commit. A running leader archives once a minute, so wait a minute, and repeat this command with the same time. Only enter latest if nothing has been committed since that time"
}

replay() {
	echo "Replaying WAL. $work/log shows the progress."
	began=$(sed -n 's/^START TIME: //p' "$copy/backup_label")
	rm -f $work/log
	as_postgres $bin/pg_ctl start -D "$copy" -t 86400 -l $work/log -o "-c config_file=$work/settings" >/dev/null 2>&1 || true
	every_minute show_replayed
	while runs "$copy" && ! grep -qs '^ready' "$copy/postmaster.pid"; do
		# The copy can outgrow its backup, and shares the member's disk.
		require_space $least_free
		sleep 1
	done
	enough
	commit=$(sed -n 's/.*last completed transaction was at log time //p' $work/log | tail -n 1)
	commit=${commit:-before the backup of $began}
	! grep -q 'recovery ended before configured' $work/log || explain_early_end
	runs "$copy" || fail "the recovery failed, so nothing was changed: $(tail $work/log)"
}

# PostgreSQL takes a missing file for the end of the archive, and can't tell whose WAL it reads.
check_complete() {
	[ "$target" != reachable ] || return 0
	for clash in $(echo "$stored" | sed -n 's,.*/\(.*\)[.]clash$,\1,p'); do
		! replayed "$clash" ||
			fail "two leaders used one timeline, so this restore would have the wrong one's commits. See 'Gaps' in RESTORE.md"
	done
	[ "$target" != latest ] || replayed "$newest" ||
		fail "the archive has a gap after the commit from $commit. See 'Gaps' in RESTORE.md"
}

# restore_copy practice|cluster: leaves the copy running. An incomplete one is deleted.
restore_copy() {
	# The copy would share their folders with the member.
	[ -z "$(ls $data/pg_tblspc 2>/dev/null)" ] || fail "this script doesn't support tablespaces"
	read_repository
	[ "$1" = practice ] || require_others_compared
	[ "$1" = practice ] || archive_the_rest
	choose_timeline
	choose_backup
	compare_with_member
	[ "$1" = practice ] || require_clean_or_named
	can_continue || discard
	rm -f $work/interrupted
	trap discard EXIT
	# dash skips that trap if a signal ends it.
	trap 'exit 1' INT TERM
	trap keep_for_next_run HUP PIPE
	fetch_backup
	if [ "$1" = practice ]; then
		# A practice run takes no file from the member, because the real restore might be on a new host.
		write_settings off
	else
		take_histories
		# Without an archive_command, the new timeline's WAL waits until Patroni starts.
		write_settings on
	fi
	replay
	check_complete
	trap - EXIT HUP PIPE
	[ -z "$damaged" ] || echo "Backup $label has damaged pages in $damaged. See 'Damaged pages' in RESTORE.md."
	echo "The last restored commit is from $commit."
	[ "$target" != latest ] || has_archived_everything || echo "Any later commits aren't in the archive, so this restore lacks them."
}@endraw
