. "$suites/failures.sh"

# About 20 commits a second leave the cores to the bulk writes.
export WRITER_PAUSE=0.2
mode=$(cat ~/mode 2>/dev/null || echo asynchronous)
is_strict() { [ "$mode" = strict ]; }
whole() { writes && candidate && { ! is_strict || says 'primary_start_timeout": 0' rest pg1 config; }; }
shows() { ! is_strict || says "$1" status; }
kill_postmaster() { on "$1" 'kill -KILL $(head -n 1 /var/lib/postgresql/*/*/postmaster.pid)'; }

use() {
	local -A answers=([asynchronous]='rpo: seconds, replication: by-need' [synchronous]='rpo: zero' [strict]='rpo: seconds, replication: strict')
	[ "$mode" != "$1" ] || return 0
	within 400 whole
	next "$1-$RANDOM" "answers: {${answers[$1]}}"
	play site.yml
	mode=$1
	echo "$1" >~/mode
}

# Each case harms the replica that matters most: the synchronous replica, or else the best candidate.
choose() {
	within 400 whole
	first=$(leader) harmed=$(candidate)
	superuser "$first" 'DROP TABLE IF EXISTS bulk; TRUNCATE loaded'
	superuser "$first" CHECKPOINT
}
begin() { choose; start_load; }

# fail COMMAND...: gives the cluster $patience seconds to recover by itself, and then stays to see a later stall.
fail() {
	failed=$EPOCHREALTIME alone=yes
	"$@"
	sleep 2
	if within "${patience:-60}" writes; then sleep 8; else alone=no; fi
}

# record CASE [BOUND]: in strict mode, commits must resume within BOUND seconds of the failure.
record() {
	within 300 writes
	sleep 6
	touch ~/writer.stop
	wait "$writer"
	python3 "$suites/modes/figure.py" "$mode" "$1" "$failed" "$alone" "${2:-}" <~/written
}
# An empty bound would turn the check off, so a missing one is a word that fails it.
promised() { grep -oP -m 1 'Write outage if the leader.*The worst case is \K[0-9]+' report.md || echo missing; }

# lose HOST CASE [BOUND]
lose() {
	fail lab power-off "$1"
	[ $alone = yes ] || lab power-on "$1"
	record "${@:2}"
	[ $alone = no ] || lab power-on "$1"
}

light_load() { begin; lose "$first" 'light load' "$(promised)"; }
replica_fails() { begin; lose "$harmed" 'replica fails' "$(promised)"; }

# bulk_write MBIT SQL
bulk_write() {
	begin
	limit_link "$first" "$1"
	on "$first" "systemd-run -q --uid=postgres psql -X -d app -c \"$2\""
	sleep 14
	lag=$(superuser "$first" "SELECT round(min(pg_current_wal_lsn() - flush_lsn) / $MB) FROM pg_stat_replication")
	lose "$first" "bulk write (${2%% *} at $1 Mbit/s, replicas $lag MB behind)" "$(promised)"
}
bulk_copy() { bulk_write 200 "COPY loaded FROM PROGRAM 'seq 5000000 | sed s/^/$(printf %093d 0)/'"; }
bulk_create() { bulk_write 50 "CREATE TABLE bulk AS SELECT lpad(n::text, 100) FROM (SELECT generate_series(1, 5000000)) AS numbers (n)"; }

# slow_down SENDER...: limits their replication towards the harmed replica to 8 Mbit/s.
slow_down() {
	for host; do
		on "$host" "tc qdisc replace dev eth0 root handle 1: htb && tc class add dev eth0 parent 1: classid 1:1 htb rate 8mbit &&
			tc filter add dev eth0 parent 1: u32 match ip dst $(address "$harmed") match ip sport 5432 0xffff flowid 1:1"
	done
}

# slow_replica CASE [STATUS]: asking for the status gives the leader time to archive its WAL.
slow_replica() {
	begin
	slow_down $(others "$harmed")
	superuser "$first" "CREATE TABLE bulk AS SELECT pg_read_binary_file('/dev/urandom', 0, 1980) FROM generate_series(1, 46000)"
	[ $# = 1 ] || says "$2" status
	patience=200 lose "$first" "$1"
	for host in $(others "$harmed" | grep -vx "$first"); do on "$host" 'tc qdisc del dev eth0 root'; done
}

maintenance() {
	choose
	sql "CREATE TABLE updated AS SELECT lpad('', 1000) AS text FROM generate_series(1, 400000)"
	on "$harmed" 'systemctl stop patroni'
	superuser "$first" CHECKPOINT
	sleep 15
	start_load
	on "$first" "systemd-run -q --uid=postgres psql -X -d app -c 'UPDATE updated SET text = text'"
	sleep 3
	fail kill_postmaster "$first"
	record maintenance 60
	! is_strict || leads "$first"
	on "$harmed" 'systemctl start patroni'
	sql 'DROP TABLE updated'
}

block_replication() {
	for host in $(others "$first"); do
		on "$host" "nft 'table inet lab { chain out { type filter hook output priority 0; meta skuid postgres tcp dport 5432 ip daddr != { 127.0.0.1, $(address "$host") } drop; }; }'"
	done
}
unblock_replication() { for host in $(others "$first"); do on "$host" 'nft delete table inet lab'; done; }

# In strict mode, this needs a person, who follows the runbook.
no_replicas() {
	begin
	fail block_replication
	local unaided=$alone
	if [ $alone = no ]; then
		shows "$(grep -o 'hactl.*synchronous_mode=false.*' TROUBLESHOOTING.md)"
		on "$first" "$(grep 'synchronous_mode=false' TROUBLESHOOTING.md)"
		within 30 writes
	fi
	sql "CREATE TABLE bulk AS SELECT lpad('', 150) FROM generate_series(1, 300000)"
	fail kill_postmaster "$first"
	[ $unaided = yes ] || alone=no
	record 'no replicas, process'
	says '^300000$' sql 'SELECT count(*) FROM bulk'
	if is_strict; then
		unblock_replication
		says 'strict mode is off.*site.yml' status
		within 120 candidate
		play site.yml
		begin
		block_replication
	else
		start_load
	fi
	sleep 20
	lose_the_only_copy
}

# Strict mode can't commit before the replicas are back.
lose_the_only_copy() {
	fail lab power-off "$first"
	unblock_replication
	lab power-on "$first"
	record 'no replicas, host'
}

all_cases() { light_load; bulk_copy; bulk_create; slow_replica 'slow replica'; maintenance; replica_fails; no_replicas; within 400 whole; }
