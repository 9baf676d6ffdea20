commits() { timeout 3 psql -XAtqc 'INSERT INTO marks VALUES (0)'; }
# A rewound member only opens once the leader has written something.
healed() { commits && whole; }

# A former leader has the most WAL and can't be rewound yet when its successor stops. Sets "lost".
lose_the_successor() {
	local old new third row=$RANDOM
	mark 0
	within 120 healed
	old=$(leader)
	on "$old" "systemctl stop pg-ha-divergence.timer; nft 'table inet lab { chain out { type filter hook output priority -10;
		meta skuid postgres ip daddr != { 127.0.0.1, $(address "$old") } tcp sport 5432 drop
		meta skuid postgres ip daddr != { 127.0.0.1, $(address "$old") } tcp dport { 5432, 8432 } reject with tcp reset; }; }'"
	superuser "$old" "SELECT count(pg_switch_wal()) FROM (SELECT pg_logical_emit_message(false, 'lab', '') FROM generate_series(1, 8)) AS burst"
	on "$old" 'systemctl kill -s KILL patroni; systemctl stop patroni'
	within 120 commits
	sql "INSERT INTO marks VALUES ($row)"
	new=$(leader)
	third=$(others "$old" | grep -vx "$new")
	within 60 says "^ANY 1 [(].$third.[)]" standby_names "$new"
	on "$old" 'systemctl start patroni'
	within 120 rest "$old" health
	sleep 12

	# The third member still votes, but loses the race for the lock.
	on "$third" "nft 'table inet lab { chain out { type filter hook output priority -10; tcp dport 2379 reject with tcp reset; }; }'"
	on "$new" 'systemctl stop patroni'
	sleep 15
	for host in "$third" "$old"; do on "$host" 'nft delete table inet lab'; done
	within 120 leader
	lost=$(superuser "$(leader)" "SELECT 1 - count(*) FROM marks WHERE mark = $row")
	echo "= $1: $lost of 1 commits lost"
	on "$new" 'systemctl start patroni'
	on "$old" 'systemctl start pg-ha-divergence.timer'
}

lose_the_successor 'current files'
[ "$lost" = 0 ]
within 300 healed
# This leaves members that need a rebuild, so it comes last.
on "$any" 'hactl edit-config --force -s check_timeline=false'
lose_the_successor 'without check_timeline'
[ "$lost" = 1 ]
