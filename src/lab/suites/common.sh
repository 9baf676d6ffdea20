# The functions of every suite. Scripts run in the bundle's folder on the administrator's machine.
# Output lines of the form "= name: value" are recorded.
set -Eeuo pipefail
trap 'echo "failed: $BASH_COMMAND" >&2' ERR
suites=~/resources/suites
cd ~/new/*/

topology() { python3 -c "import json; t = json.load(open('topology.json')); w = t['endpoints']['write']; print($1)"; }
PGHOST=$(topology "','.join(w.get('hosts') or [w['host']])")
PGPORT=$(topology "w['port']")
# The password doesn't exist before the first prepare.sh.
PGPASSWORD=$(cat secrets/application 2>/dev/null || cat ~/main-*/secrets/application 2>/dev/null || :)
export PGHOST PGPORT PGPASSWORD PGUSER=app PGDATABASE=app PGTARGETSESSIONATTRS=read-write PGCONNECT_TIMEOUT=3
export PGSSLMODE=verify-full PGSSLROOTCERT=~/ca.crt ANSIBLE_NOCOLOR=1

s3() { [ ! -d hosts/backup1 ]; }
vip_on_leader() { [ -d hosts/pg1/etc/keepalived ] && [ "$PGPORT" = 6432 ]; }
address() { sed -n "/^    $1:/{n;s/.* //p}" inventory.yml; }
on() { ssh -n -o ConnectTimeout=5 "$(address "$1")" "cd /; $2"; }
sql() { psql -XAtq -v ON_ERROR_STOP=1 -c "$1"; }
superuser() { on "$1" "runuser -u postgres -- psql -p 5432 -XAtq -d app -c \"$2\""; }
play() { ansible-playbook "$@" 2>&1; }
healthy() { within 240 on pg1 'pg-ha-cluster candidate'; within 60 sql 'SELECT 1'; }
leader() { healthy; on pg1 'pg-ha-cluster leader'; }
leads() { [ "$(superuser "$1" 'SELECT pg_is_in_recovery()')" = f ]; }
candidate() { on pg1 'pg-ha-cluster candidate'; }
# Prints the replica that isn't the candidate.
spare() { printf 'pg%s\n' 1 2 3 | grep -v -e "$(leader)" -e "$(candidate)"; }
backup_host() { if s3; then leader; else echo backup1; fi; }
now() { sleep 2; date -Iseconds; sleep 2; }
not() { ! "$@"; }

# lab VERB ARGUMENT...: asks the runner for what SSH can't do. src/lab/README.md lists the verbs.
lab() { echo "$*" >~/request; within 1200 test ! -s ~/request; }

prepare() { sh prepare.sh; PGPASSWORD=$(cat secrets/application); cp secrets/ca.crt ~/ca.crt; }
deploy() { prepare; play site.yml; }
s3_keys() { mkdir -p secrets; cp ~/s3-ca.crt secrets/; echo lab-key >secrets/s3-key; echo lab/secret+1 >secrets/s3-secret; }

# bundle NAME FILE CHANGES: generates ~/NAME.zip from an answers.yaml. CHANGES is YAML that replaces answers or fields.
bundle() {
	python3 - "$2" "$3" >~/"$1".yaml <<'END'
import sys, yaml
request = yaml.load(open(sys.argv[1]), yaml.BaseLoader)
for part, changes in yaml.load(sys.argv[2], yaml.BaseLoader).items():
    request.setdefault(part, {}).update(changes)
print(yaml.dump(request, sort_keys=False))
END
	lab bundle "$1"
}

# next NAME CHANGES: changes the current bundle's answers.yaml, as a user would, and continues in the new bundle.
next() {
	local old
	old=$(pwd -P)
	bundle "$1" answers.yaml "$2"
	unzip -q ~/"$1".zip -d ~/"$1"
	ln -sfn "$1" ~/new
	cd ~/"$1"/*/
	sh prepare.sh --from "$old"
}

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

# printed FILE PATTERN: prints the first command in a guide that matches. It can be in backticks or on its own line.
printed() {
	{ sed -n '/^```sh/,/^```$/p; s/^    //p' "$1"; grep -oP '`[^`]+`' "$1" | tr -d '`'; } | grep -E -- "$2" | sed -n 1p ||
		echo "echo 'the guide lacks this command' >&2; exit 1"
}

# start_writer [PROGRAM]
start_writer() {
	rm -f ~/writer.started ~/writer.stop
	python3 "${1:-$HOME/writer.py}" 3600 >~/written 2>/dev/null &
	writer=$!
	trap 'touch ~/writer.stop' EXIT
	within 60 test -e ~/writer.started
	sleep 2
}

# stop_writer NAME: stops the writer and records its results. Fails if a commit was lost or a write
# reached a read-only server.
stop_writer() {
	sleep 6
	touch ~/writer.stop
	wait "$writer"
	python3 - "$1" ~/written <<'END'
import json, sys
seen = json.load(open(sys.argv[2]))
print(f"= {sys.argv[1]}: longest gap {seen['outageSeconds']} s, {seen['lost']} of {seen['acknowledged']} commits lost")
assert seen["lost"] == 0 and seen["writing"] and "25006" not in seen["errors"], seen
END
}

# watch_alerts: starts Prometheus with the bundle's alerts, which then fire after only 5 s.
watch_alerts() {
	sed 's/for: .*/for: 5s/; s/interval: 15s/interval: 2s/' alerts.yml >~/main-alerts.yml
	sed "s,/etc/prometheus,$HOME,; s/interval: 15s/interval: 10s/" prometheus.yml >~/prometheus.yml
	cp secrets/ca.crt ~/main-ca.crt
	setsid -f prometheus --config.file="$HOME/prometheus.yml" --storage.tsdb.path="$HOME/tsdb" --web.listen-address=127.0.0.1:9090 >~/prometheus.log 2>&1
}

# has QUERY: succeeds if Prometheus returns a value for the query.
has() { says '"value"' curl --noproxy '*' -sS --data-urlencode "query=$1" http://127.0.0.1:9090/api/v1/query; }
firing() { has "ALERTS{alertname='$1', alertstate='firing'}"; }
quiet() { for alert; do within 120 has "absent(ALERTS{alertname='$alert'})"; done; }
fires() { for alert; do within 150 firing "$alert"; echo "= $alert: fired"; done; }

# fill: adds 1 GB of random bytes, which don't compress.
fill() {
	sql 'CREATE TABLE bulk (id int PRIMARY KEY, payload bytea); ALTER TABLE bulk ALTER payload SET STORAGE PLAIN'
	superuser "$(leader)" "INSERT INTO bulk SELECT id, pg_read_binary_file('/dev/urandom', 0, 1980) FROM generate_series(1, 550000) AS id"
}
intact() { says '^550000$' sql 'SELECT count(*) FROM bulk'; }
tidy() { for host in pg1 pg2 pg3; do on $host 'rm -rf /var/lib/postgresql/*/{before,cancelled}-restore-*'; done; }

# ctrl_c PID: Ansible can miss one Ctrl-C while it starts a worker, so press it again as a person would.
ctrl_c() {
	kill -INT -- -"$1"
	while ! within 10 not kill -0 "$1"; do kill -INT -- -"$1"; done
}

# interrupt TEXT PLAYBOOK...: presses Ctrl-C as soon as the playbook prints TEXT in Ansible's full output.
interrupt() {
	: >~/interrupted
	# Background commands ignore SIGINT unless it is reset.
	ANSIBLE_STDOUT_CALLBACK=default PYTHONUNBUFFERED=1 setsid env --default-signal=INT ansible-playbook "${@:2}" >~/interrupted 2>&1 &
	local playbook=$!
	until grep -qF -- "$1" ~/interrupted; do
		kill -0 $playbook 2>/dev/null || { cat ~/interrupted; echo "the playbook ended before: $1" >&2; return 1; }
		sleep 0.1
	done
	sleep 0.3
	ctrl_c $playbook
	not wait $playbook
	echo "interrupted at: $1"
}

# lose_leader: cuts the leader's power while a client writes, and waits until that host has rejoined.
lose_leader() {
	local dead
	dead=$(leader)
	start_writer
	lab power-off "$dead"
	within 120 sql 'SELECT 1'
	stop_writer "power loss"
	lab power-on "$dead"
	within 240 on "$dead" 'pg-ha-cluster healthy'
	[ "$(leader)" != "$dead" ]
}

# strict_umask HOST: gives every SSH and sudo session there the umask 077.
strict_umask() {
	on "$1" 'echo session optional pam_umask.so umask=0077 nousergroups | tee -a /etc/pam.d/common-session*'
	says '^0077$' on "$1" umask
}

# The lab names each host's interface differently if the cluster detects it.
vip_is_beside_address() {
	local host name
	host=$(leader)
	name=$(on "$host" "ip -o address show to $(address "$host")" | cut -d' ' -f2)
	[ "$name" != eth0 ]
	says " $name " on "$host" "ip -o address show to $PGHOST"
	echo "= interface of the VIP: $name on $host"
}

etcd_uses_its_disk() {
	for host in pg1 pg2 pg3; do
		says '^/var/lib/etcd$' on $host 'systemctl is-active etcd && findmnt -no TARGET -T /var/lib/etcd/main/member'
	done
}

# random_sequence: plays the events of --seed, or of a new seed.
random_sequence() { python3 ~/resources/scripts/sequence.py "$(grep . ~/seed || echo $RANDOM)" 40; }

# offer HOST...: lets these hosts install what the last `lab packages` downloaded.
offer() {
	local host name
	name=extra$(cksum <~/extra.tar | cut -d' ' -f1)
	for host; do
		ssh "$(address "$host")" "mkdir -p /srv/$name && tar -xC /srv/$name &&
			echo 'deb [trusted=yes] file:/srv/$name ./' >/etc/apt/sources.list.d/$name.list && apt-get -qq update" <~/extra.tar
	done
}
release() { on pg1 'sed -n s/^VERSION_CODENAME=//p /etc/os-release'; }
