#!/bin/bash
# Shared preamble for the scripts in add-ons/. The scripts run in the bundle directory on the administrator's
# machine.
# Output lines of the form "= name: value" are recorded.
set -Eeuo pipefail
trap 'echo "failed: $BASH_COMMAND" >&2' ERR
cd ~/new/main-*

topology() { python3 -c "import json; t = json.load(open('topology.json')); w = t['endpoints']['write']; print($1)"; }
PGHOST=$(topology "','.join(w.get('hosts') or [w['host']])")
PGPORT=$(topology "w['port']")
PGPASSWORD=$(cat secrets/application 2>/dev/null || cat ~/main-*/secrets/application)
export PGHOST PGPORT PGPASSWORD PGUSER=app PGDATABASE=app PGTARGETSESSIONATTRS=read-write PGCONNECT_TIMEOUT=3
export PGSSLMODE=verify-full PGSSLROOTCERT=~/ca.crt ANSIBLE_NOCOLOR=1

s3() { [ ! -d hosts/backup1 ]; }
vip_on_leader() { [ -d hosts/pg1/etc/keepalived ] && [ "$PGPORT" = 6432 ]; }
address() { sed -n "/^    $1:/{n;s/.* //p}" inventory.yml; }
on() { ssh -n -o ConnectTimeout=5 "$(address "$1")" "cd /; $2"; }
sql() { psql -XAtq -v ON_ERROR_STOP=1 -c "$1"; }
superuser() { on "$1" "runuser -u postgres -- psql -XAtq -d app -c \"$2\""; }
play() { ansible-playbook "$@" 2>&1; }
healthy() { within 240 on pg1 'pg-ha-cluster candidate'; within 60 sql 'SELECT 1'; }
leader() { healthy; on pg1 'pg-ha-cluster leader'; }
leads() { [ "$(superuser "$1" 'SELECT pg_is_in_recovery()')" = f ]; }
candidate() { on pg1 'pg-ha-cluster candidate'; }
# Prints the name of the asynchronous replica.
spare() { printf 'pg%s\n' 1 2 3 | grep -v -e "$(leader)" -e "$(candidate)"; }
backup_host() { if s3; then leader; else echo backup1; fi; }
now() { sleep 2; date -Iseconds; sleep 2; }
not() { ! "$@"; }

# lab VERB HOST: see ScriptedDrill.run.
lab() { echo "$*" >~/request; within 300 test ! -s ~/request; }

# within SECONDS COMMAND...
within() {
	local end=$((SECONDS + $1)) said
	until said=$("${@:2}" 2>&1); do
		[ $SECONDS -lt $end ] || { echo "not within $1 s: ${*:2}: $said" >&2; return 1; }
		sleep 1
	done
}

# says PATTERN COMMAND...: expects the command to succeed and print PATTERN. Use "refused" to
# expect a failure instead.
says() {
	local said
	if ! said=$("${@:2}" 2>&1) || ! grep -qE -- "$1" <<<"$said"; then
		printf '%s\nexpected "%s" from %s\n' "$said" "$1" "${*:2}" >&2
		return 1
	fi
}
refused() { says "$1" not "${@:2}"; }

start_writer() {
	rm -f ~/writer.started ~/writer.stop
	python3 ~/writer.py 3600 >~/written 2>/dev/null &
	writer=$!
	trap 'touch ~/writer.stop' EXIT
	within 60 test -e ~/writer.started
	sleep 2
}

# stop_writer NAME: stops the writer and records its results. Fails if a commit was lost or a write
# reached a read-only server.
stop_writer() {
	sleep 4
	touch ~/writer.stop
	wait "$writer"
	python3 - "$1" ~/written <<'END'
import json, sys
seen = json.load(open(sys.argv[2]))
print(f"= {sys.argv[1]}: longest gap {seen['outageSeconds']} s, {seen['lost']} of {seen['acknowledged']} commits lost")
assert seen["lost"] == 0 and seen["writing"] and "25006" not in seen["errors"], seen
END
}

# has QUERY: succeeds if Prometheus returns a value for the query.
has() { says '"value"' curl --noproxy '*' -sS --data-urlencode "query=$1" http://127.0.0.1:9090/api/v1/query; }
firing() { has "ALERTS{alertname='$1', alertstate='firing'}"; }
quiet() { for alert; do within 120 has "absent(ALERTS{alertname='$alert'})"; done; }
fires() { for alert; do within 150 firing "$alert"; echo "= $alert: fired"; done; }

