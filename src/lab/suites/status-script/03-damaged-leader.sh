# The leader still has the damage of the first step.
first=$(leader)
for host in $members; do refused "$first has checksum failures" run_on "$host" status; done
below 'Damaged pages'
refused "$first is the leader" on "$first" "cd && $(guided ' rebuild$')"

sql "CREATE UNLOGGED TABLE cache AS SELECT 1; CREATE UNLOGGED TABLE unused ()"
refused 'Run this on the leader' run_on "$(others "$first" | sed -n 1p)" switchover
refused 'unlogged tables: public.cache in app[.]' run_on "$first" switchover
sql 'ALTER TABLE cache SET LOGGED'
start_writer
says 'is the leader' run_on "$first" switchover
stop_writer 'install.sh switchover'
within 240 whole
# The new leader can leave the former one out of the quorum for a loop.
within 60 refused "$first has damaged pages. Choose" run_on "$(leader)" switchover "$first"

lab power-off "$first"
lab power-on "$first"
within 240 whole
refused "$first has checksum failures" run_on "$first" status
echo '= a damaged member: named by every host at once, and after a power loss'
rebuild "$first"
is_healthy "$first"
says '^20000$' superuser "$first" 'SELECT count(note) FROM orders'
