# States that a cluster doesn't leave by itself. The suite adds the function status, which prints the zip's status.

# block_election: the leader fails with unsent WAL, and so does its successor. The first, $old, returns before it can be
# rewound.
block_election() {
	local new third
	fail() { on "$1" 'systemctl kill -s KILL patroni; systemctl stop patroni'; }
	within 400 whole
	old=$(leader)
	on "$old" "nft 'table inet lab { chain out { type filter hook output priority -10;
		meta skuid postgres ip daddr != { 127.0.0.1, $(address "$old") } tcp sport 5432 drop
		meta skuid postgres ip daddr != { 127.0.0.1, $(address "$old") } tcp dport 8432 reject with tcp reset; }; }'"
	superuser "$old" "SELECT count(pg_switch_wal()) FROM (SELECT pg_logical_emit_message(false, 'lab', '') FROM generate_series(1, 8)) AS burst"
	fail "$old"
	within 120 sql 'DROP TABLE IF EXISTS since_the_failover; CREATE TABLE since_the_failover AS SELECT 1 AS one'
	new=$(for host in $(others "$old"); do ! leads "$host" || echo "$host"; done)
	third=$(others "$old" | grep -vx "$new")
	within 10 says 'no recovery target' rest "$new" history
	fail "$new"
	# The successor removes the former leader from the quorum 2 to 15 s after its promotion. This is the key until then.
	on "$third" "cd /etc/pg-ha/tls && ask='etcdctl --cacert=etcd-ca.crt --cert=etcd.pem --key=etcd.pem --endpoints=https://127.0.0.1:2379' &&
		\$ask put \$(\$ask get --prefix --keys-only / | grep /sync\$) '{\"leader\":\"$new\",\"quorum\":1,\"sync_standby\":\"$old,$third\"}'"

	on "$old" 'systemctl start patroni'
	within 120 rest "$old" health
	on "$old" 'nft delete table inet lab'
	within 60 says '"cluster_unlocked": true' rest "$third" patroni
	on "$new" 'systemctl start patroni'
	within 120 rest "$new" health
}

# stays_without_a_leader SECONDS
stays_without_a_leader() { sleep "$1"; not sql 'SELECT 1'; }

# step_aside: runs the command that the status prints for $old.
step_aside() {
	status >~/said || :
	not grep 'accept losing' ~/said
	on "$old" "$(sed -n "s/.*On $old, run: //p" ~/said | grep .)"
}

keeps_the_last_commit() {
	within 180 says '^1$' sql 'SELECT one FROM since_the_failover'
	on "$(leader)" 'cd / && runuser -u postgres -- psql -p 5432 -c CHECKPOINT'
	within 400 whole
}

# stall_a_rewound_member: $old is rewound just after an idle leader has switched to a new WAL segment.
stall_a_rewound_member() {
	local new
	within 400 whole
	old=$(leader)
	lab power-off "$old"
	within 120 sql 'SELECT 1'
	new=$(for host in $(others "$old"); do ! leads "$host" || echo "$host"; done)
	# These two write WAL for some minutes after the last activity, which the lab doesn't wait for.
	idlers=$(superuser "$new" "SELECT pid FROM pg_stat_activity WHERE backend_type IN ('background writer', 'autovacuum launcher')" | xargs)
	on "$new" "kill -STOP $idlers"
	within 60 not says "$old" standby_names "$new"
	superuser "$new" CHECKPOINT
	sleep 5
	superuser "$new" 'SELECT pg_switch_wal()'
	lab power-on "$old"
	within 120 says "^$old\$" superuser "$new" "SELECT application_name FROM pg_stat_replication WHERE application_name = '$old'"
	sleep 15
	refused 'not yet accepting|starting up' superuser "$old" 'SELECT 1'
}

open_it_as_printed() {
	status >~/said || :
	not grep reinit ~/said
	on "$(grep -oP '[Oo]n \K[\w-]+(?=(, run)?: runuser.*CHECKPOINT)' ~/said)" "$(grep -o 'runuser.*CHECKPOINT' ~/said)"
	within 20 superuser "$old" 'SELECT 1'
	on "$(leader)" "kill -CONT $idlers"
	echo '= a rewound member on an idle cluster: opened by the printed CHECKPOINT'
	within 240 whole
}

# Renews a lease without a pause while etcd restarts, and counts the answers that Patroni 4.0.7 can't read.
unreadable_etcd_errors() {
	local host
	for host in $members $members; do
		ssh "$(address "$host")" python3 - <~/resources/scripts/renew_during_restart.py
	done | awk '{ found += $1 > 0 } END { print found, "of", NR, "restarts" }'
}
