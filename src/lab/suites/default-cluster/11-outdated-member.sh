# The leader fails with unsent WAL, and so does its successor. The first returns before it can be rewound.
fail() { on "$1" 'systemctl kill -s KILL patroni; systemctl stop patroni'; }
within 400 whole
old=$(leader)
on "$old" "nft 'table inet lab { chain out { type filter hook output priority -10;
	meta skuid postgres ip daddr != { 127.0.0.1, $(address "$old") } tcp sport 5432 drop
	meta skuid postgres ip daddr != { 127.0.0.1, $(address "$old") } tcp dport 8432 reject with tcp reset; }; }'"
superuser "$old" "SELECT count(pg_switch_wal()) FROM (SELECT pg_logical_emit_message(false, 'lab', '') FROM generate_series(1, 8)) AS burst"
fail "$old"
within 120 writes
sql 'CREATE TABLE since_the_failover AS SELECT 1 AS one'
new=$(for host in $(others "$old"); do ! leads "$host" || echo "$host"; done)
third=$(others "$old" | grep -vx "$new")
within 10 says 'no recovery target' rest "$new" history
fail "$new"

on "$old" 'systemctl start patroni'
within 120 rest "$old" health
on "$old" 'nft delete table inet lab'
within 60 says '"cluster_unlocked": true' rest "$third" patroni
on "$new" 'systemctl start patroni'
within 120 rest "$new" health
sleep 25
not writes
says "$old is on timeline" status
not grep 'accept losing' ~/status

on "$old" "$(sed -n "s/.*On $old, run: //p" ~/status)"
within 60 writes
says '^1$' sql 'SELECT one FROM since_the_failover'
within 400 whole
echo "= an outdated member blocks the election: the printed command heals the cluster, and keeps the last commit"
