@param dev.pghaadvisor.bundle.view.HostView host
data=${host.postgresDataDir()}
member=${host.name()}
query() { PGOPTIONS='-c lc_messages=C -c client_min_messages=warning' ${host.platform().binDir()}/psql -p 5432 -XAtqw "$@"; }
is_ready() { ${host.platform().binDir()}/pg_isready -q -p 5432; }
known_damage() {
	query -d postgres -v ON_ERROR_STOP=1 <<'SQL'
@template.cluster.patroni.damage()SQL
}
@raw
# scan [OPTIONS]: reads every page, and records the damaged files. The server verifies each page of a base backup, and
# this target discards it. pg_hba.conf lets postgres into databases, but not into physical replication.
scan() {
	status=0
	said=$(query -d 'dbname=postgres replication=database' -o /dev/null \
		-c "BASE_BACKUP (TARGET 'blackhole', CHECKPOINT 'fast', WAIT false${1:-})" 2>&1) || status=$?
	# psql exits with 1 even after a complete base backup, because it expects no rows after the data.
	if [ $status -gt 1 ] || printf '%s\n' "$said" | grep -qvxE '(WARNING: .*|ERROR: +checksum verification failure during base backup)?'; then
		fail "The pages weren't checked: $said"
	fi
	record=$data/pg_stat_tmp/pg_ha_damaged
	printf '%s\n' "$said" | sed -nE 's,.*checksum verification failed in file "([.]/)?([^"]+)".*,\2,p' | sort -u >$record.$$
	mv $record.$$ $record
}

# After a boot, the timer catches up before PostgreSQL has started. install.sh status reports a member that stays down.
await_member() {
	for _ in $(seq 60); do
		! is_ready || return 0
		sleep 5
	done
	echo "PostgreSQL doesn't accept connections on $member, so this run is skipped." >&2
	exit 0
}

# A new copy of the data has no record, so each clone, restore and rewind is checked too. The rate of 100 MB/s leaves
# the rest of the disk's bandwidth to queries. A restart or a promotion interrupts the check, so it gets a second try.
scan_if_due() {
	if [ "$(date +%u)" = 7 ] || [ -z "$(find $data/pg_stat_tmp -name pg_ha_damaged -mtime -7)" ]; then
		(scan ', MAX_RATE 102400') || { await_member; scan ', MAX_RATE 102400'; }
	fi
}

require_clean_member() {
	damage=$(known_damage)
	case $damage in *'checksum failures in'*) touch $data/pg_stat_tmp/pg_ha_failed ;; esac
	[ -z "$damage" ] || fail "$member has $damage. See 'Damaged pages' in RESTORE.md."
}

case ${1:-} in
'' | close-gap) await_member ;;
check-pages | repaired)
	cd /
	[ "$1" != repaired ] || touch $data/pg_stat_tmp/pg_ha_repaired
	scan
	require_clean_member
	echo "No damaged page was found on $member."
	exit
	;;
*) fail "usage: pg-ha-daily-backup [check-pages | repaired]" ;;
esac
@endraw
