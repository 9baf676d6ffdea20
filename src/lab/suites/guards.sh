# Each of these functions provokes one fault, and prints how often it occurred. A suite calls it with the earlier
# release's files, where that must be above 0, and with today's. Each zip's suite adds install_files.
data=/var/lib/postgresql/$(topology "t['postgresql']['version']")/patroni
mark() { within 60 sql "CREATE TABLE IF NOT EXISTS marks (mark int); INSERT INTO marks VALUES ($1)"; }
anywhere() { PGTARGETSESSIONATTRS=any sql "$1"; }
vip_holder() { for host in $members; do on "$host" "ip -o address show to $PGHOST | grep -q ." && echo "$host" && return; done; }

# occurs FUNCTION WORDS, is_gone FUNCTION WORDS
occurs() { count_faults "$@" "earlier files" && [ "${found%% *}" -gt 0 ]; }
is_gone() { count_faults "$@" "today's files" && [ "${found%% *}" = 0 ]; }
count_faults() { found=$(shopt -s inherit_errexit; $1) && echo "= $2, $3: $found"; }

take_new_files() {
	local before
	within 240 whole
	before=$(starts)
	start_writer
	install_files
	stop_writer "today's files"
	[ "$(starts)" = "$before" ]
	echo "= PostgreSQL: not restarted"
}

misrouted_by_reloads() {
	local holder clients=()
	holder=$(vip_holder)
	touch ~/connecting
	for client in 1 2 3; do
		while [ -e ~/connecting ]; do anywhere 'SELECT pg_is_in_recovery()' 2>/dev/null || echo broken; done >~/connected.$client &
		clients+=($!)
	done
	on "$holder" 'for _ in $(seq 15); do systemctl reload haproxy; sleep 1.5; done'
	rm ~/connecting
	wait "${clients[@]}"
	echo "$(cat ~/connected.? | grep -cvx f || :) of $(cat ~/connected.? | wc -l)"
}

hoarded_slots() {
	local ended="FROM pg_stat_activity WHERE application_name = 'forgotten'"
	for _ in 1 2 3; do sleep 25 | PGAPPNAME=forgotten psql -X >/dev/null 2>&1 & done
	within 10 says '^3$' sql "SELECT count(*) $ended" >&2
	sql "SELECT pg_terminate_backend(pid) $ended" >&2
	sleep 13
	on "$(vip_holder)" "curl --noproxy '*' -s 'http://127.0.0.1:7000/;csv'" | awk -F, '/^postgresql_write,FRONTEND/ { print $5, "of 3" }'
}

open_firewalls() {
	local open=0
	for verb in start reload restart stop; do
		on "$any" "nft -f /etc/pg-ha/firewall.nft && systemctl $verb nftables"
		on "$any" 'nft list table inet pg_ha' >/dev/null 2>&1 || open=$((open + 1))
	done
	on "$any" 'nft -f /etc/pg-ha/firewall.nft'
	echo "$open of 4"
}

# One replica is stopped, and the other one clones slowly.
commits_confirmed_by_a_clone() {
	local first cloning stopped confirmed=0
	first=$(leader)
	read -r cloning stopped < <(others "$first" | xargs)
	for host in "$stopped" "$cloning"; do on "$host" 'systemctl stop patroni'; done
	on "$cloning" "rm -r $data && sed -i.fast 's/max-rate: .*/max-rate: 64k/' /etc/patroni/config.yml && systemctl start patroni"
	within 60 says '[*]' standby_names "$first"
	within 60 says streaming superuser "$first" "SELECT state FROM pg_stat_replication WHERE application_name = 'pg_basebackup'"
	! timeout 15 psql -XAtqc 'INSERT INTO marks VALUES (0)' || confirmed=1
	on "$cloning" "pgrep -x pg_basebackup && systemctl stop patroni && rm -rf $data && mv /etc/patroni/config.yml.fast /etc/patroni/config.yml" >&2
	for host in "$stopped" "$cloning"; do on "$host" 'systemctl start patroni'; done
	within 240 whole
	echo "$confirmed of 1"
}

stale_reads() {
	local cut row=$RANDOM stale=0
	cut=$(others "$(leader)" | sed -n 1p)
	on "$cut" "nft 'add table inet cut; add chain inet cut out { type filter hook output priority 0; }; add rule inet cut out meta skuid postgres ip daddr $(address "$(leader)") tcp dport 5432 reject with tcp reset'"
	sleep 12
	mark "$row"
	sleep 2
	for _ in $(seq 10); do
		[ "$(PGPORT=5001 anywhere "SELECT count(*) > 0 FROM marks WHERE mark = $row")" = t ] || stale=$((stale + 1))
	done
	on "$cut" 'nft delete table inet cut'
	within 120 whole
	echo "$stale of 10"
}
