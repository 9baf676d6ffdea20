#!/bin/bash
# Names a synchronous standby during a fast checkpoint, as Patroni does after a promotion, and shows whether commits
# wait. The standby doesn't exist, so a commit that returns is on this server only.
#   synchronous_gap.sh BEFORE     synchronous_standby_names before the checkpoint: empty, or * as in strict mode
set -eu
bin=$(echo /usr/lib/postgresql/*/bin)
data=$(runuser -u postgres -- mktemp -d)
cd /
as() { runuser -u postgres -- "$@"; }
sql() { as "$bin/psql" -XAtq -h "$data" -v ON_ERROR_STOP=1 "$@"; }
becomes() { until [ "$(sql -c "$1")" = "$2" ]; do sleep 0.1; done; }
name() {
	sql -c "ALTER SYSTEM SET synchronous_standby_names = '$1'" -c "SELECT pg_reload_conf()" >/dev/null
	becomes "SHOW synchronous_standby_names" "$1"
}
commit() {
	sql -c "SET synchronous_commit = on" -c "INSERT INTO t VALUES (0)" 2>/dev/null &
	local client=$!
	while kill -0 $client 2>/dev/null; do
		if [ "$(sql -c "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")" = t ]; then
			wait $client || true
			echo "$1: the commit waits"
			return
		fi
	done
	wait $client
	echo "$1: the commit returns"
}

as "$bin/initdb" -N -A trust --locale C.UTF-8 "$data" >/dev/null
as "$bin/pg_ctl" -D "$data" -l "$data/log" -w start >/dev/null \
	-o "-k $data -c listen_addresses= -c shared_buffers=512MB -c synchronous_commit=local -c max_wal_size=4GB"
trap 'as "$bin/pg_ctl" -D "$data" -m immediate stop >/dev/null; rm -rf "$data"' EXIT
name "$1"
sql -c "CREATE TABLE t (i int) WITH (fillfactor = 10)" -c "INSERT INTO t SELECT generate_series(1, 1000000)"
checkpointer=$(sql -c "SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'")

# Simulates a slow disk. The checkpointer keeps running and receiving signals, but only in short bursts.
touch "$data/slow"
while [ -e "$data/slow" ] && kill -STOP "$checkpointer"; do
	sleep 0.5
	kill -CONT "$checkpointer"
	sleep 0.001
done &
sql -c CHECKPOINT &
checkpoint=$!
until grep -q "checkpoint starting" "$data/log"; do sleep 0.1; done
name pg2
sleep 2
commit "during the checkpoint"
if grep -q "checkpoint complete" "$data/log"; then echo "the checkpoint ended too early"; fi
rm "$data/slow"
wait $checkpoint
# The checkpointer reads its settings before it starts another checkpoint.
sql -c CHECKPOINT
commit "after the checkpoint"
