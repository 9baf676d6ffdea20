# slowly: starts a switchover in its own process group, and returns once a transaction keeps the leader paused.
slowly() {
	first=$(leader)
	: >~/interrupted.log
	set -m
	ANSIBLE_STDOUT_CALLBACK=default PYTHONUNBUFFERED=1 ansible-playbook switchover.yml -e drain=30 >~/interrupted.log 2>&1 </dev/null &
	playbook=$!
	set +m
	# The playbook's checks can take longer than the transaction.
	within 120 grep -qF 'TASK [Stop unless the cluster is healthy' ~/interrupted.log
	sql "SELECT pg_sleep($1)" &
	long=$!
	paused "$first"
}

healthy
start_pgbench
slowly 12
kill -INT -- -$playbook
not wait $playbook
wait $long
within 60 not leads "$first"
healthy
within 30 nothing_paused
stop_pgbench "Ctrl-C during the pause, after which the switchover finishes"

start_writers 6000
slowly 25
on "$first" 'read -r pid _ </run/pg-ha-switchover/paused && kill -KILL "$pid"'
began=$SECONDS
within 10 nothing_paused
echo "= kill -9 during the pause: no pooler is paused after $((SECONDS - began)) s, and its sessions were closed"
not wait $playbook
stop_writers
gaps 6000
[ "$(leader)" = "$first" ]
says 'Pooled clients were paused' play switchover.yml
