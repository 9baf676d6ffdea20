# Functions for suites with two sites or servers.

declare -A folder=([first]=. [second]=second) other=([first]=second [second]=first)
address() { sed -n "/^    $1:/{n;s/.* //p}" inventory.yml second/inventory.yml; }
at() (cd "${folder[$1]}" && "${@:2}")
hosts_of() { at "$1" topology "' '.join(h['name'] for h in t['hosts'] if '${2:-}' in ['', *h['roles']])"; }
endpoint() { at "$1" topology "','.join(w.get('hosts') or [w['host']])"; }
one_of() { hosts_of "$1" postgresql | cut -d' ' -f1; }
leader() { within 240 on "$(one_of "${1:-first}")" 'pg-ha-cluster leader'; on "$(one_of "${1:-first}")" 'pg-ha-cluster leader'; }
promote() { play promote.yml "$@"; }
backed_up() { [ -d hosts/backup1 ]; }
monitored() { [ -e prometheus.yml ]; }
power() { for host in $(hosts_of "$2"); do lab "power-$1" "$host"; done; }

# leading SITE: applications list both sites, this one first.
leading() { PGHOST=$(endpoint "$1"),$(endpoint "${other[$1]}"); }
leading first

# stop_writer NAME [MOST]: like the shared function. Connections can be slow here, so it checks for new rows instead.
stop_writer() {
	local rows
	within 120 sql 'SELECT 1'
	rows=$(sql 'SELECT count(*) FROM written')
	within 60 says '^t$' sql "SELECT count(*) > $rows FROM written"
	touch ~/writer.stop
	wait "$writer"
	python3 - "$1" ~/written "${2:-0}" <<'END'
import json, sys
seen = json.load(open(sys.argv[2]))
print(f"= {sys.argv[1]}: longest gap {seen['outageSeconds']} s, {seen['lost']} of {seen['acknowledged']} commits lost")
assert seen["lost"] <= int(sys.argv[3]), seen
END
}

# follows SITE: a new row reaches every member of this site.
follows() {
	local mark=$RANDOM$RANDOM
	sql "INSERT INTO written VALUES ($mark)"
	for host in $(hosts_of "$1" postgresql); do
		within 240 says '^t$' superuser "$host" "SELECT pg_is_in_recovery() FROM written WHERE number = $mark"
	done
}

switch_to() {
	leading "${other[$1]}"
	start_writer
	[ -z "${3:-}" ] || interrupt "$3" promote.yml -e to="$1" -e really=yes
	promote -e to="$1" -e really=yes
	stop_writer "$2"
	leading "$1"
	follows "${other[$1]}"
}
