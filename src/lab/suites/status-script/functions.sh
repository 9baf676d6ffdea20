. "$suites/secrets-script/functions.sh"
. "$suites/guards.sh"
. "$suites/damage.sh"
. "$suites/stalls.sh"
cd ~/earlier/*/ 2>/dev/null || :
guide=RESTORE.md

install_files() { change earlier; }
run_on() { on "$1" "cd && sh install.sh ${*:2}" 2>&1; }
status() { run_on "$any" status; }
is_healthy() { within 120 says 'main is healthy' run_on "${1:-$any}" status; }
# Prints 1 if the status calls the cluster healthy.
passes() { if run_on "${1:-$any}" status >&2; then echo 1; else echo 0; fi; }

hidden_damage() {
	local first
	first=$(leader)
	damage "$first" >&2
	refused 'invalid page in block 3' sql 'SELECT count(note) FROM orders'
	echo "$(passes "$first") of 1"
}

hidden_commits_that_do_not_wait() {
	local first replica hidden=0
	first=$(leader)
	replica=$(others "$first" | tail -n 1)
	try() {
		superuser "$1" "$2" >&2
		superuser "$1" 'SELECT pg_reload_conf()' >&2
		sleep 2
		hidden=$((hidden + $(passes "$first")))
		superuser "$1" "$3" >&2
		superuser "$1" 'SELECT pg_reload_conf()' >&2
		is_healthy "$first"
	}
	try "$first" 'ALTER ROLE app SET synchronous_commit = off' 'ALTER ROLE app RESET synchronous_commit'
	try "$first" 'ALTER DATABASE app SET synchronous_commit = local' 'ALTER DATABASE app RESET synchronous_commit'
	try "$replica" 'ALTER SYSTEM SET synchronous_commit = off' 'ALTER SYSTEM RESET synchronous_commit'
	try "$first" "CREATE SUBSCRIPTION feed CONNECTION 'dbname=none' PUBLICATION feed WITH (connect = false, slot_name = NONE)" 'DROP SUBSCRIPTION feed'
	echo "$hidden of 4"
}

# After a boot, the timer starts the page check before PostgreSQL.
false_alarms() {
	local host
	host=$(others "$(leader)" | tail -n 1)
	on "$host" "systemctl stop patroni; rm -f $data/pg_stat_tmp/pg_ha_damaged; systemctl start --no-block pg-ha-backup.service; sleep 2; systemctl start patroni"
	within 240 whole
	within 60 not says activating on "$host" 'systemctl show -P ActiveState pg-ha-backup.service'
	echo "$((1 - $(passes "$host"))) of 1"
	on "$host" 'systemctl reset-failed pg-ha-backup.service'
}
