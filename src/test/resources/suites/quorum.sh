# Functions for the suites with quorum commit.
members=$(topology "' '.join(h['name'] for h in t['hosts'] if 'postgresql' in h['roles'])")
others() { tr ' ' '\n' <<<"$members" | grep -vx "$1"; }
standby_names() { superuser "$1" 'SHOW synchronous_standby_names'; }
writes() { timeout 3 psql -XAtqc 'UPDATE pgbench_tellers SET tbalance = 0 WHERE tid = 1'; }
start_load() { start_writer ~/resources/lab/busy_writer.py; }

# Succeeds if the cluster is healthy and every replica confirms commits.
whole() {
	local first replicas
	first=$(on pg1 'pg-ha-cluster leader') && replicas=$(others "$first" | wc -l) &&
		says "^$replicas\$" superuser "$first" "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'" &&
		curl --noproxy '*' --cacert ~/ca.crt -fs "https://$(address "$first"):8008/cluster" |
		grep -o quorum_standby | says "^$replicas\$" wc -l && writes
}
