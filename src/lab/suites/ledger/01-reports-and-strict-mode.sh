# pg3 is the reporting replica.
through() { PGPORT=$1 PGTARGETSESSIONATTRS=any sql "$2"; }
healthy

for host in pg1 pg2 pg3; do
	says pg_stat_statements,auto_explain superuser $host 'SHOW shared_preload_libraries'
	says none superuser $host 'SHOW pg_stat_statements.track'
done

# Only reports reach pg3.
says "$(address pg3)" through 5002 'SELECT inet_server_addr()'
for _ in 1 2 3 4; do says "$(address "$(candidate)")" through 5001 'SELECT inet_server_addr()'; done

# A query on the reporting replica survives a recovery conflict that cancels the same query on the
# other replica.
sql 'CREATE TABLE ledger AS SELECT 1 AS entry'
for port in 5001 5002; do within 30 through $port 'TABLE ledger'; done
through 5002 'SELECT pg_sleep(20) FROM ledger' &
report=$!
refused 'conflict with recovery' through 5001 'SELECT pg_sleep(20) FROM ledger' &
reader=$!
sleep 4
sql 'TRUNCATE ledger'
wait $report
wait $reader

# With both replicas down, a commit waits until one of them is back.
first=$(leader)
second=$(candidate)
on pg3 'systemctl stop patroni'
on "$second" 'systemctl stop patroni'
sleep 15
superuser "$first" 'INSERT INTO ledger VALUES (2)' &
commit=$!
sleep 20
says SyncRep superuser "$first" 'SELECT wait_event FROM pg_stat_activity'
on "$second" 'systemctl start patroni'
wait $commit
on pg3 'systemctl start patroni'
healthy

# After a failover, only the reporting replica is left to confirm commits, which Patroni 5 doesn't allow.
inserts() { timeout 5 psql -XAtqc 'INSERT INTO ledger VALUES (3)'; }
version=$(on pg1 'patroni --version')
if [[ $version = 'patroni 4'* ]]; then forecast='would survive'; else forecast='commits would wait'; fi
within 90 says "$forecast" eval 'play status.yml || :'
start_writer
on "$first" 'systemctl stop patroni'
within 60 leads "$second"
if [[ $version != 'patroni 4'* ]]; then
	sleep 20
	not inserts
	refused 'Commits +wait until a replica' play status.yml
	on "$first" 'systemctl start patroni'
fi
within 120 inserts
stop_writer "leader stopped, with $version"
on "$first" 'systemctl stop patroni'

# The reporting replica is never promoted, even if it is the last member running.
on "$second" 'systemctl stop patroni'
sleep 30
says '^t$' superuser pg3 'SELECT pg_is_in_recovery()'
