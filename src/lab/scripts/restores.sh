# The tests of RestoresIT: bash restores.sh script|ansible FUNCTION
# Each begins with a stopped leader, whose rows 1 to 3 are in three archived segments.
. /root/restore_host.sh
zip=$1

if [ "$zip" = script ]; then
	practise() { sh /root/bundle/restore.sh practice "$@"; }
	restore() { sh /root/bundle/restore.sh cluster "$@" pg2=lost pg3=lost; }
else
	practise() { pg-ha-restore rehearse "$@"; }
	restore() { pg-ha-restore step archive-rest 1 && pg-ha-restore recover "$@" && pg-ha-restore swap; }
fi
copy_has() { is "$1" "$(port=5499 marks)"; }
member_has() { start -o '-c archive_command=' && is "$1" "$(marks)"; }
leaves_no_copy() { is patroni "$(ls "$home")"; }
keeps_previous_data() { cmp /root/saved/patroni/global/pg_control "$home"/before-restore-*/global/pg_control; }
promote() { touch "$data/standby.signal" && start "$@" && sql 'SELECT pg_promote()'; }

# pause_at PATTERN: the first call of pgBackRest with such arguments creates /tmp/reached, and waits until that is empty.
pause_at() {
	stand_in pgbackrest "case \$* in *'$1'*) [ -e /tmp/reached ] || echo >/tmp/reached; while [ -s /tmp/reached ]; do sleep 0.1; done ;; esac
		exec /usr/bin/pgbackrest \"\$@\""
}
go_on() { as_postgres truncate -s 0 /tmp/reached; }

both_practise_to_the_end_and_change_nothing() {
	practise latest
	copy_has '1 2 3'
	is '120|200|off' "$(port=5499 sql "SELECT current_setting('max_connections'), current_setting('max_locks_per_transaction'), current_setting('archive_mode')")"
	diff -r /root/saved/pgbackrest /var/lib/pgbackrest
	diff -r /root/saved/patroni "$data"
	is '' "$(ls /var/log/pgbackrest)"
}

both_restore_to_a_time_before_a_clash() {
	# Like Rust's date, this one can't be trusted with a width for %N.
	stand_in date 'case $* in *%[0-9]N*) exit 1 ;; esac; exec /bin/date "$@"'
	as_postgres touch "$(dirname "$(stored 3)")/$(cat /root/segment3).clash"
	restore "$(cat /root/after1)"
	keeps_previous_data
	member_has 1
}

both_refuse_a_missing_segment() {
	rm "$(stored 2)"
	refused 'has a gap' restore latest
	leaves_no_copy
	practise reachable
	copy_has 1
}

both_refuse_an_unreadable_segment() {
	truncate -s 100 "$(stored 2)"
	refused 'ecovery failed' practise reachable
	leaves_no_copy
}

both_fail_at_once_with_a_wrong_passphrase() {
	export PGBACKREST_REPO1_CIPHER_PASS=wrong
	refused "can't be decrypted" practise latest
	cd "$data"
	says '^255$' as_postgres sh -c "$wrapper need $(cat /root/segment1) /tmp/fetched 2>/tmp/said; echo \$?"
	not grep 'tries again' /tmp/said
}

both_advise_to_wait_for_a_recent_time() {
	sleep 2
	refused 'wait a minute' practise "$(date -Iseconds)"
}

both_outlast_an_outage_while_fetching_and_replaying() {
	pause_at "archive-get $(cat /root/segment2)"
	practise latest >/root/said 2>&1 &
	local restoring=$!
	until compgen -G "$home/[cr]*/base/*/*" >/dev/null; do kill -0 $restoring; done
	repository_down
	soon grep -q 'tries again' /root/said || not cat /root/said
	repository_up
	soon test -e /tmp/reached
	repository_down
	go_on
	soon grep -rqs 'tries again' $state
	repository_up
	wait $restoring || not cat /root/said
	copy_has '1 2 3'
}

crash_after_row_4() { start && sql 'INSERT INTO marks VALUES (4)' && stop immediate; }

both_archive_the_rest_after_a_crash() {
	crash_after_row_4
	restore latest
	member_has '1 2 3 4'
}

both_name_the_commits_that_only_a_replica_has() {
	crash_after_row_4
	touch "$data/standby.signal"
	if [ "$zip" = script ]; then
		refused "lacks this host's last commits, up to 20" restore latest
	else
		says '^20.* UTC$' pg-ha-restore step unarchived
	fi
	rm -r "$data"
	says 'later commits .* lacks them' restore latest
	member_has '1 2 3'
}

script_compares_the_other_members_unless_it_runs_on_the_last_leader() {
	local word script='sh /root/bundle/restore.sh'
	crash_after_row_4
	stand_in patronictl 'case $* in *history*) printf "TL\tLSN\n1\t100\n" ;; esac'
	refused 'archive lacks: pg2 pg3[.]' $script cluster latest
	stand_in patronictl :
	touch "$data/standby.signal"
	sed -i 's/^name: .*/name: "pg2"/' /etc/patroni/config.yml
	refused "lacks this host's last commits" $script compare
	rm -r "$data"
	word=$($script compare | awk '{ print $NF }')
	sed -i 's/^name: .*/name: "pg1"/' /etc/patroni/config.yml
	refused 'archive lacks: pg3[.]' $script cluster latest "$word" "${word/pg2/pg3}"
	stand_in patronictl 'case $* in *history*) printf "1\t100\n" ;; esac'
	refused 'archive lacks: pg2[.]' $script cluster latest "$word" pg3=lost
	stand_in patronictl :
	$script cluster latest "$word" pg3=lost
	member_has '1 2 3'
}

script_reports_a_gap_on_the_way_to_the_newest_timeline() {
	local check='/usr/local/sbin/pg-ha-daily-backup check-archive'
	promote
	commit 4
	commit 5
	stop fast
	as_postgres $check
	mv "$archive"/*/00000002.history /tmp
	refused 'gap at 00000002.history' as_postgres $check
	mv /tmp/00000002.history "$archive"/*/
	as_postgres touch "$(dirname "$(stored 3)")/$(cat /root/segment3).clash"
	refused "gap at $(cat /root/segment3)" as_postgres $check
	rm "$(stored 2)"
	refused "gap at $(cat /root/segment2)" as_postgres $check
}

both_restore_from_a_repository_that_is_newer_than_the_timeline() {
	promote
	commit 4
	rm -r /var/lib/pgbackrest/*
	on_backup_host --stanza=main stanza-create
	back_up
	commit 5
	stop fast
	practise latest
	not compgen -G "$home/[cr]*/pg_wal/00000002.history"
	rm -r "$data"
	restore latest
	member_has '1 2 3 4 5'
}

# Leaves a clean backup, and a newer one in which the table "broken" and its index have a damaged page each.
back_up_damage() {
	start
	sql 'CREATE TABLE broken AS SELECT id FROM generate_series(1, 1000) AS id; CREATE INDEX broken_id ON broken (id)'
	files=$(sql "SELECT pg_relation_filepath('broken') || ', ' || pg_relation_filepath('broken_id')")
	back_up --type=full
	stop fast
	for file in ${files/,/}; do printf 'damaged page' | dd of="$data/$file" bs=1 seek=12000 conv=notrunc status=none; done
	start
	back_up --type=diff
	commit 4
	stop fast
}

newest_label() { basename "$(printf '%s\n' /var/lib/pgbackrest/backup/main/*"$1" | tail -n 1)"; }

both_restore_everything_but_the_damaged_pages() {
	back_up_damage
	practise latest >/root/said 2>&1 || not cat /root/said
	says "damaged pages in ${files/, /,? }" cat /root/said
	not grep 'invalid option' /root/said
	[ "$zip" = script ] || says "broken: can't be read. invalid page.*marks: 4 rows" paste -s /root/said
	copy_has '1 2 3 4'
	says "damaged pages in ${files/, /,? }" restore latest "$(newest_label D)"
	member_has '1 2 3 4'
}

both_get_the_damaged_table_from_the_last_clean_backup() {
	back_up_damage
	refused "last clean backup, add .*$(newest_label F)[ .].*accept the damage, add .*$(newest_label D)" restore latest
	refused 'o backup named 20000101-000000F' restore latest 20000101-000000F
	leaves_no_copy
	restore latest "$(newest_label F)"
	member_has '1 2 3 4'
	is 500500 "$(sql 'SELECT sum(id) FROM broken')"
}

both_restore_half_a_page_without_a_question() {
	start
	truncate -s +4096 "$data/$(sql "SELECT pg_relation_filepath('pg_description')")"
	back_up --type=full
	stop fast
	says '"error":true' on_backup_host --stanza=main --output=json info
	restore latest >/root/said 2>&1 || not cat /root/said
	not grep damaged /root/said
	member_has '1 2 3'
}

both_start_no_copy_without_room_for_its_wal() {
	start
	for row in $(seq 4 15); do commit "$row"; done
	stop fast
	# The backup, the member's reserve and a third of the WAL would fit.
	fallocate -l $(($(df -m --output=avail "$home" | tail -n 1) - 370))M "$home/../ballast"
	refused "needs [0-9]+ MB.* free" practise latest
	refused " on (pg1|$(uname -n)) " practise latest
	leaves_no_copy
	rm "$home/../ballast"
	if [ "$zip" = script ]; then set -- practise latest; else set -- pg-ha-restore plan latest; fi
	says 'leaves [0-9]+ MB free for WAL on .*less than the planned 51200 MB' "$@"
}

both_log_why_archiving_fails() {
	repository_down
	start
	sql 'INSERT INTO marks VALUES (4); SELECT pg_switch_wal()'
	soon grep -q "unable to connect to '192.0.2.41" /tmp/postgresql.log
	repository_up
	soon queue_is_empty
	commit 5
	[ ! -s $state/main-archive-push-async.log ]
}

script_copies_only_changed_blocks_after_an_earlier_kind_of_backup() {
	start
	sql 'CREATE TABLE wide AS SELECT id, sha512(id::text::bytea) FROM generate_series(1, 100000) AS id'
	sql 'VACUUM FREEZE wide'
	PGBACKREST_REPO1_BLOCK=n back_up --type=full
	commit 4
	back_up --type=diff
	practise latest
	copy_has '1 2 3 4'
	[ "$(pgbackrest version)" != 'pgBackRest 2.45' ] || return 0
	back_up --type=full
	sql 'DELETE FROM wide WHERE id = 1'
	back_up --type=diff
	local sizes
	mapfile -t sizes < <(du -sb /var/lib/pgbackrest/backup/main/20* | cut -f1)
	[ $((sizes[-1] * 10)) -lt "${sizes[-2]}" ]
	practise latest
	is 99999 "$(port=5499 sql 'SELECT count(*) FROM wide')"
}

script_refuses_to_replace_a_running_cluster() {
	start
	refused 'still running' restore latest
	stop fast
	stand_in patronictl 'printf "main\tpg2\tLeader\trunning\n"'
	refused 'holds the leader lock' restore latest
	refused 'no leader' sh /root/bundle/restore.sh rejoin
	stand_in patronictl :
	stand_in curl :
	refused 'Patroni is running on 192' restore latest
	leaves_no_copy
}

# Starts restore.sh as a terminal would, so that a signal can reach all of its programs.
in_terminal() { setsid env --default-signal sh /root/bundle/restore.sh cluster latest & }
signal_at() {
	rm -f /tmp/reached
	pause_at "$2"
	in_terminal
	soon test -e /tmp/reached
	kill -"$1" -- -$!
	not wait $!
	go_on
}

script_can_be_repeated_after_each_interruption() {
	for step in ' info' ' restore' "archive-get $(cat /root/segment2)"; do
		signal_at INT "$step"
		leaves_no_copy
	done
	signal_at HUP "archive-get $(cat /root/segment2)"
	ln "$home/restore.sh.tmp/PG_VERSION" "$home/fetched"

	stand_in patronictl 'case $* in *remove*) exit 1 ;; esac'
	refused 'Repeat this command' restore latest
	[ "$home/fetched" -ef "$data/PG_VERSION" ]

	rm /tmp/reached
	stand_in patronictl 'case $* in *remove*) touch /tmp/reached; sleep 1 ;; esac'
	in_terminal
	soon test -e /tmp/reached
	kill -INT -- -$!
	wait $!
	keeps_previous_data
	member_has '1 2 3'
}

script_only_deletes_a_copy_whose_server_has_ended() {
	practise latest
	stand_in runuser 'case $* in *"pg_ctl stop"*) exit 1 ;; esac; exec /usr/sbin/runuser "$@"'
	not sh /root/bundle/restore.sh discard
	copy_has '1 2 3'
	# The server ends just before restore.sh stops it.
	stand_in runuser 'case $* in *"pg_ctl stop"*) /usr/sbin/runuser "$@" ;; esac; exec /usr/sbin/runuser "$@"'
	sh /root/bundle/restore.sh discard
	leaves_no_copy
}

ansible_rewinds_with_wal_from_the_archive() {
	cp -a "$data" "$home/next"
	start
	commit 4 >/root/segment4
	stop fast
	# The shutdown has recycled it.
	[ ! -e "$data/pg_wal/$(cat /root/segment4)" ]
	data=$home/next port=5433 promote -o '-p 5433 -c archive_command='
	port=5433 sql CHECKPOINT
	echo "restore_command = '$(sed -n 's/.*restore_command: //p' /etc/patroni/config.yml)'" >>"$data/postgresql.conf"
	as_postgres touch $state/{down,switchover}
	says 'rewinding from' as_postgres "$bin/pg_rewind" --no-sync --restore-target-wal -D "$data" --source-server port=5433
}

[ "$2" = install_host ] || reset_host
"$2"
