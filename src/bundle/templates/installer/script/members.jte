@param dev.pghaadvisor.bundle.Cluster cluster
!{var api = cluster.view().curlToPatroni() + " -fsS -m 5 \"" + cluster.urls().patroni("$address");}
query() (cd / && timeout 60 runuser -u postgres -- ${cluster.platform().binDir()}/psql -p 5432 -XAtwc "$1")

@template.installer.script.ctl(cluster = cluster)
# Prints leader or replica, and fails unless this member leads or streams. Patroni's /replica also passes for a
# member that has diverged.
role() {
	if ${api}/primary" >/dev/null 2>&1; then
		echo leader
	elif [ "$(query 'SELECT status FROM pg_stat_wal_receiver' 2>/dev/null)" = streaming ] && ${api}/health" >/dev/null; then
		echo replica
	else
		echo "$host neither leads nor streams" >&2
		return 1
	fi
}

# Describes this member's clone, rewind or replay. The text changes while that work advances.
member_work() {
	titles=$(for process in /proc/[0-9]*; do echo "$process $(tr '\0' ' ' <"$process/cmdline")"; done 2>/dev/null)
	process=$(echo "$titles" | awk '$2 ~ /\/pg_(basebackup|rewind)$/ || $3 == "--single" { print $1; exit }')
	if [ -n "$process" ]; then
		awk -v name="$(cat "$process/comm")" '/^[rw]char/ { sum += $2 } END { printf "%s has processed %d MB.\n", name, sum / 1048576 }' "$process/io" || true
		return
	fi
	# Only a complete segment has a status. A member that is stuck in its start can still replay the leader's open one.
	segment=$(echo "$titles" | sed -En 's/.*postgres: ${cluster.name()}: startup (recovering|waiting for) ([0-9A-F]{24}).*/\2/p')
	case $titles in *'${cluster.name()}: walreceiver streaming'*) [ -e "${cluster.dataDir()}/pg_wal/archive_status/$segment.done" ] || segment='' ;; esac
	[ -z "$segment" ] || echo "PostgreSQL is replaying $segment."
}
@if(cluster.addOns().backedUp())

backups() (cd / && runuser -u postgres -- pgbackrest --stanza=${cluster.name()} info)

# The backup goes on if this script is interrupted, and the next run waits for it.
take_first_backup() {
	! backups | grep -q 'full backup:' || return 0
	systemctl start pg-ha-backup.service &
	ticks=0
	while sleep 1 && kill -0 $! 2>/dev/null; do
		ticks=$((ticks + 1))
		[ $((ticks % 60)) -ne 0 ] || echo "$host: waiting for the first backup. $(backups | grep -o '[0-9.]*% complete' || echo See journalctl -u pg-ha-backup)."
	done
	wait $! || fail "the first backup failed: read journalctl -u pg-ha-backup, and repeat this command"
	! backups | grep -q 'full backup:' || echo "$host: the first backup is complete."
}
@endif
