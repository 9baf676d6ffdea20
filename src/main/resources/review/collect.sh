#!/bin/sh
# Prints what PG HA Advisor's review needs from this host. Run it on each database, etcd and proxy host:
#
#     sudo sh collect.sh >"$(hostname).txt"
#
# It changes nothing and uploads nothing. It only queries your own Patroni, DCS, PostgreSQL and pgBackRest.
# It hides comments, the usual forms of secrets, and every word of a script that it doesn't know. Read the output before you share it.
# With file names as arguments, it prints only those files. It skips formats that the review doesn't read.
set -u
export LC_ALL=C PYTHONDONTWRITEBYTECODE=1 PATH="$PATH:/usr/sbin:/usr/local/bin"
host=$(uname -n)
samples='zalando patroni rep-pass rewind_password admin admin% postgres password secretpassword qaz123 replpasswd replicate changeme replicator secret 123456 12345678 postgres123 password123 admin123 postgres_password'
# The words of a Keepalived check that the review reads, and the shell's own.
words='if then else elif fi case esac in for while do done function return exit exec set export local readonly test true false
pipefail echo printf sleep timeout sudo sh bash env hostname curl wget grep egrep jq awk sed cut head tail tr wc python python3
pg_isready psql select SELECT pg_is_in_recovery patronictl pgrep pidof pkill kill killall ps nc systemctl service is-active status stop
haproxy pgbouncer keepalived patroni postgres postmaster localhost GET HEAD OPTIONS OK %{http_code} http_code role .role state .state
running master primary leader replica standby_leader script misc_path t f alive answers leads pools together twice logger ip address show to member -4
continue writable stranded peer yes no reaches unset first_member'

# Each format that the review reads has one of these lines. Secrets in other formats can't be recognised.
formats='^#! ?/|^(scope|restapi|bootstrap|postgresql|etcd3?|ttl|loop_wait|services|data-dir|(listen|advertise)-[a-z]+-urls|initial-cluster|trigger-key|nodename):
^[{ ]*"(loop_wait|restapi)":|"loop_wait": ?[0-9]|[|] Member +[|]|^[| ]*[0-9a-f]{12,16}[ ,|]+(un)?started
^\s*(global|defaults|(listen|frontend|backend)\s+[A-Za-z][A-Za-z0-9_.:-]*)\s*(#.*)?$|^\s*(global_defs|vrrp_(script|instance))\b
^\s*\[(databases|pgbouncer)\]|^\s*(export |Environment="?)?(ETCD|PATRONI|VIP)_[A-Z0-9_]+\s*=|^ExecStart ?=.*(etcd|patroni|vip-manager)
^\s*(local|host[a-z]*)(\s+\S+){2,4}\s+(trust|reject|md5|password|scram-sha-256|gss|ident|peer|pam|ldap|radius|cert)\b
^\s*(listen_addresses|max_connections|shared_buffers|fsync|full_page_writes|(wal|archive|synchronous|max_wal|max_slot)_[a-z_]+|(repo|pg)[0-9]*-[a-z3-]+)\s*='

# A line ends where a secret could start. Hidden lines are counted, so that a patch fits the real file.
mask() {
	awk -v samples=" $samples " -v words=" $(echo "$words" | tr '\n' ' ')" -v name="${1:-}" -v q="'" '
	function flush() { if (hidden) print "<" hidden " lines hidden>"; hidden = 0 }
	function closers(text,  i, c, open) {
		for (i = 1; i <= length(text); i++) {
			c = substr(text, i, 1)
			if (c == substr(open, 1, 1)) open = substr(open, 2)
			else if (open !~ "^[\"" q "]") open = (c == "{" ? "}" : c == "[" ? "]" : c == "\"" || c == q ? c : "") open
		}
		return open
	}
	# The quote that is still open at the end of a line. An apostrophe inside a word opens none.
	function unclosed(text, open,  i, c) {
		for (i = 1; i <= length(text); i++) {
			c = substr(text, i, 1)
			if (open == "" && c == "#") break
			if (c == "\\" && open == "\"") i++
			else if (c == open) open = ""
			else if (open == "" && (c == "\"" || c == q) && index(" \t=:,[{" c, substr(" " text, i, 1))) open = c
		}
		return open
	}
	function read(text) {
		return text ~ /^ETCD_([A-Z_]*(NAME|DIR|URLS|FILE|CLUSTER|STATE|INTERVAL|TIMEOUT|TLS|CERT_AUTH|COUNT|BYTES|VOTE|SRV|LEVEL|CHECK|ADVANCE|FALLBACK)|(AUTO|ENABLE|MAX|LOG)[A-Z2_]+|DEBUG|PROXY|METRICS)[=:]/ ||
			text ~ /^(PATRONI|ETCD3?)_[A-Z3_]*(NAME|NAMESPACE|SCOPE|LISTEN|ADDR|ADDRS|ADDRESS|DIR|HOSTS?|PORT|URL|PROXY|PROXIES|PROTOCOL|CERT|FILE|CLIENT|ALLOWLIST|MEMBERS|GROUP)[=:]/ ||
			text ~ /^(VIP_[A-Z_]*(IP|MASK|FACE|KEY|VALUE|HOST|TYPE|ENDPOINTS?|INTERVAL)|DAEMON_ARGS|SCOPE|[A-Z_]*AUTH_TYPE)[=:]/ ||
			text ~ /^[A-Z0-9_]+=(https?:\/\/[^ \/]+:[0-9]|"?[0-9]+[.][0-9.]+"?\r?$)/
	}
	function limit(end) { if (!cut || end < cut) cut = end }
	function variable(text) { return text ~ /^[$][{]?([A-Z_]+[0-9]?|[0-9?@*])[}]?$/ || (gsub(/[${}]/, "", text) && (text in assigned)) }
	function known(part,  scheme, path, n, address) {
		if (part ~ /^\/(usr\/)?(local\/)?s?bin\/[a-z0-9_]+$/) sub(/.*\//, "", part)
		sub(/[.]service$/, "", part)
		if (index(words, " " part " ") || variable(part) || part ~ /^([0-9]+[.][0-9]+[.][0-9]+[.][0-9]+|0[.][0-9][0-9]|8008|-[eux]+o|-X)$/) return 1
		if (part ~ /^([][{}!:*~$.,\\]|\[\[|\]\]|[.][*]|[0-9]?[0-9]?[0-9]([.][0-9]|s|[kMG]B)?|https?:\/\/[$]?)?$/) return 1
		if (part ~ /^(-[a-zA-Z0]|-[fsSLkqoIOwmeuEicrx]+|-(eq|ne|[gl][te])|--[a-z-]+|\/(dev|etc|run|var\/run)\/[a-z0-9_.\/-]+)$/) return 1
		# Of a URL, only a host with a port and the paths of Patroni and HAProxy are known.
		scheme = sub(/^https?:\/\//, "", part)
		path = match(part, /\//) ? substr(part, RSTART) : ""
		n = split(substr(part, 1, length(part) - length(path)), address, ":")
		if (n != 2 && !(n == 1 && variable(address[1]))) return 0
		if (n == 2 && !(address[2] ~ /^[0-9][0-9][0-9]?[0-9]?[0-9]?$/ || variable(address[2]))) return 0
		if (!(variable(address[1]) || address[1] ~ (scheme ? "^[a-z0-9.-]*$" : "^(localhost|[0-9.]*)$"))) return 0
		return path ~ /^(\/(primary|master|leader|standby[_-]leader|replica|read-(write|only)(-sync|-quorum)?|a?sync(hronous)?|quorum|health|liveness|readiness|patroni|cluster|alive|writable)?([?]lag)?)?$/ ||
			(path ~ /^\// && variable(substr(path, 2)))
	}
	# Any word of a shell command can be a secret, so only the known ones stay.
	function commands(line,  out, all, n, i, word, start, parts, j, ok, previous, end) {
		end = sub(/\r$/, "", line) ? "\r" : ""
		# The generated check of PgBouncer has no place for a secret.
		if (line ~ /^(pools[)] exec|   ) \/usr\/bin\/timeout 2 \/bin\/bash -c .exec 3<>\/dev\/tcp\/127.0.0.1\/6432 && printf "(\\[0-7]+)+" >&3 && read -rn1 <&3. 2>\/dev\/null( ;;)?$/) return line end
		match(line, /^[ \t]*/); out = substr(line, 1, RLENGTH); n = split(line, all, " ")
		for (i = 1; i <= n && all[i] !~ /^#/; i++) {
			word = all[i]; start = ""
			if ((i == 1 || previous ~ /^(export|local|readonly)$/) && word ~ /^([A-Z_]+[0-9]?[A-Z_]*|[a-z_]+|Exec[A-Za-z]+)=[^=]/) {
				start = substr(word, 1, index(word, "=")); word = substr(word, length(start) + 1); assigned[substr(start, 1, length(start) - 1)]
			}
			if (previous == "for") assigned[word]
			ok = word !~ /^[^-"]*[a-z0-9]=[^=]/ || word ~ /[?]lag=/
			for (j = split(word, parts, "[;|&()<>=`\"" q "]"); j > 0; j--) ok = ok && known(parts[j])
			# The review finds a script by its path.
			if (i == 2 && previous == "script" && word ~ "^[\"" q "]?/[A-Za-z0-9_./-]+[\"" q "]?$") ok = 1
			out = out (i > 1 ? " " : "") start (ok ? word : "<hidden>" (word ~ /;$/ ? ";" : ""))
			previous = all[i]
		}
		while (sub(/<hidden> <hidden>/, "<hidden>", out)) continue
		return out (script ? "" : closers(out)) (i <= n ? " #" : "") end
	}
	NR == 1 { script = /^#!/ || name ~ /[.](ba)?sh$/ }
	{ match($0, /^[ \t]*/); depth = RLENGTH; blank = $0 ~ /^[ \t\r]*$/ }
	quote != "" { hidden++; quote = unclosed($0, quote); continued = 0; next }
	pem { hidden++; pem = $0 !~ /-----END /; next }
	# The items of a YAML list can be as deep as their key.
	continued || (block && (depth >= block || blank || (keyed && depth == block - 1 && /^[ \t]*- /))) { hidden++; continued = $0 ~ /\\\r?$/; next }
	(/^[ \t]*[#;!]/ && !(script && /^[ \t]*(!|;;)/) && !(NR == 1 && /^#!\//)) || (hidden && blank) { hidden++; next }
	# A key, or a line of .pgpass or userlist.txt, can also be inside another file.
	/^[ \t]*(-----BEGIN |[^ \t:=]+:([0-9]+|[*]):[^ :,]+:[^ :,]+:|"[^"]*"[ \t]+")/ { hidden++; pem = /-----BEGIN / && !/-----END /; next }
	# No config format has sentences or SQL statements, but a note around a config can.
	!script && !/^ *Maintenance mode: / && (/^[ \t>*-]*[A-Z][a-z]*,? +[A-Za-z]/ || tolower($0) ~ /^[ \t]*(create|alter) +(role|user) /) { hidden++; next }
	{
		opened = unclosed($0, "")
		shell = (script && !(NR == 1 && /^#![\/a-z]+( [a-z-]+)?\r?$/)) || /(^|[{])[ \t]*(script|misc_path)[ \t]+[^{]|^Exec(Start(Pre|Post)|Stop|Reload|Condition)/
		if (shell && !script && match($0, /[{][ \t]*script[ \t]/)) $0 = substr($0, 1, RSTART) commands(substr($0, RSTART + 1))
		else if (shell) $0 = commands($0)
		flush(); block = cut = 0; comment = ""; low = tolower($0); gsub(/(test|\[|if|expect|l7okc) ! /, "&\001", low); gsub(/! \001/, "_ ", low)
		if (match(low, script ? "[ \t]#" : "[ \t][#;!]")) { $0 = substr($0, 1, RSTART - 1); low = substr(low, 1, RSTART - 1); comment = closers($0) " # <hidden>" }
		# A path or a switch is no secret, and more flags can follow it.
		gsub(/key[-_]file[= ]"\//, "_________\"/", low); gsub(/key[-_]file[= ]\//, "_________/", low)
		if (low ~ /cert[-_]auth[:=] ?"?(true|false)/) gsub(/cert[-_]auth/, "_________", low)
		gsub(/trigger.key|^key:|vip_key|pgpass:|password_encryption/, "&\001", low); gsub(/key\001/, "___", low); gsub(/.:\001/, "_:", low); gsub(/.\001/, "/", low)
		if (match(low, "(pas+w|pass|pwd|secret|token|credential|key|salt)[a-z0-9_-]*[\"" q "]?[ \t]*[:=][ \t]*")) limit(RSTART + RLENGTH)
		if (match(low, "(auth(_data)?|conninfo|_configuration|pw)[\"" q "]?[ \t]*[:=][ \t]*")) limit(RSTART + RLENGTH)
		if (match(low, /(auth_pass|stats[ \t]+auth|authorization:?\\?|bearer|-password|-token|-key|-secret|sshpass|setenv|-header|-send|send-binary|send-lf|tcp-check[ \t]+send|[ \t]body(-lf)?|--user|--data|^[ \t]*(user[ \t].*[ \t]password|acl))[ \t=]+|[ \t]hdr[ \t(]|(hdr[a-z_]*|cook[a-z_]*|urlp|url_param|str|hmac|jwt_verify)[(]|http\/1.[01]\\/)) limit(RSTART + RLENGTH)
		if ((low !~ /^set -/ && match($0, /[ \t]-[a-zA-Z]*[uHd][ \t]+|[ \t]-u/)) || match(low, /[a-z0-9\/][?][a-z_-]+=/)) limit(RSTART + RLENGTH)
		# The review reads no health check. SQL and lists of arguments have no "=" before a secret.
		if (match(low, "(^|[{,])[ \t\"" q "]*(healthcheck|test)[\"" q "]?:([ \t\r]+|$)|--health-cmd[ =]")) limit(RSTART + RLENGTH)
		if (match(low, "password[ \t]+(e?" q "|[$][$])|[[ \"" q "]--?(user|u|password|token|key|secret)[\"" q "]?,")) limit(RSTART + RLENGTH)
		if (match(low, /:\/\/[^ \t]*@/)) limit(RSTART + 3)
		if (low ~ /user(name)?"?[ \t]*[:=][ \t]*[^ \t,]+:/ && match(low, /user(name)?"?[ \t]*[:=][ \t]*/)) limit(RSTART + RLENGTH)
		if (match(low, /-----begin /)) limit(RSTART)
		if (!shell && match(low, /https?:\/\/[^ \t\/]+\/[a-z0-9]/)) limit(RSTART + RLENGTH - 1)
		# Parameters with a dot belong to extensions and applications. Host names can have dots too.
		if (!shell && low !~ /^[ \t]*((postgresql|bootstrap|restapi|etcd3?|watchdog|tags)[.]|[a-z0-9_.]+[ \t]*=[ \t]*(https?:|host=|port=|dbname=))/) {
			dotted = "[a-z_][a-z0-9_]*[.][a-z0-9_.]+[\"" q "]?"
			if (match(low, "(^|[ \t{,\"" q "])" dotted ":([ \t\r]+|$)|(^[ \t]*|-c[ \t]*)" dotted "[ \t]*=[ \t]*")) limit(RSTART + RLENGTH)
			if (match(low, "^[ \t]*" dotted "[ \t]+" q)) limit(RSTART + RLENGTH - 1)
		}
		# An environment can hold anything, so only the variables that the review reads keep their values.
		for (at = 1; !shell && match(substr($0, at), /[A-Z][A-Z0-9_][A-Za-z0-9_]*(=|: +)/); at += step) {
			step = RSTART + RLENGTH - 1
			if (!read(substr($0, at + RSTART - 1)) && substr(" " $0, at + RSTART - 1, 1) !~ /[a-z]/) limit(at + step)
		}
		# Of a command, only paths and well-known words stay.
		if (command = match(low, "(command|entrypoint|post_init|post_bootstrap|pre_promote|before_stop|[ \t]on_[a-z_]+)[\"" q "]?[ \t]*[:=][ \t\"" q "]*|^[ \t]*notify[a-z_]*[ \t\"]+")) {
			end = RSTART + RLENGTH
			while (match(substr(low, end) " ", "^\"?([.]*/[a-z0-9_./%-]*|%[pf]|--stanza[= ][a-z0-9_-]+|-[fenp]|[_:.]|&&|[|][|]|test|cp|cd|mkdir|true|exit 0|pgbackrest|wal-g|[a-z-]*(push|get))[ \t\r\"" q "]+")) end += RLENGTH
			if (end <= length(low) || closers($0) != "") limit(end)
		}
		# HAProxy, Keepalived and PostgreSQL need no space before a comment.
		if (!shell && !script && match(low, /[#!;]/) && (!cut || RSTART < cut)) { $0 = substr($0, 1, RSTART - 1); cut = 0; comment = closers($0) " # <hidden>" }
		if (!shell && (cut || comment != "")) quote = opened
		if ((cut || command) && low ~ /^[ \t-]*[^ \t]+:([ \t\r]|$)|^[ \t]*- /) { block = depth + 1; keyed = low !~ /^[ \t]*- / }
		if (!cut) { print $0 comment; next }
		value = tolower(substr($0, cut)); gsub("[\"" q " \t\r}]", "", value)
		start = substr($0, 1, cut - 1); sub(/:$/, ": ", start); sub(/%[pf]$/, "& ", start)
		print start (low ~ /password/ && value != "" && index(samples, " " value " ") ? "<hidden-sample>" : "<hidden>") closers(start)
		continued = $0 ~ /\\\r?$/ && low !~ /cluster-token/
	}
	END { flush() }'
}

supported() {
	# A note can quote a config, but anything else in it can be a secret.
	# shellcheck disable=SC2016 # Markdown's fences
	if echo "$1" | grep -qiE '[.](md|markdown|rst|adoc|html?)$' || grep -qE '^\s*(```|~~~)' "$1"; then return 1; fi
	case $1 in *.sh | *.bash | */postgresql*.conf) return ;; esac
	# A file can start with a byte-order mark, or hold only comments.
	tr -d '\357\273\277' <"$1" | grep -qIE "$formats" || ! grep -qavE '^\s*(#|$)' "$1"
}

seen=
show() {
	for file; do
		[ -f "$file" ] || continue
		file=$(readlink -f "$file")
		case $seen in *"<$file>"*) continue ;; esac
		seen="$seen<$file>"
		echo "==> $host:$file <=="
		[ -r "$file" ] || { echo '<failed>'; continue; }
		supported "$file" || { echo '<skipped>'; echo "$file: Skipped, because the review doesn't read this format." >&2; continue; }
		# shellcheck disable=SC2094 # mask only looks at the name
		mask "$file" <"$file"
		[ -z "$(tail -c 1 "$file")" ] || echo '<no final newline>'
	done
}

if [ $# -gt 0 ]; then
	for name; do [ -f "$name" ] || { echo "$name: No such file" >&2; exit 2; }; done
	show "$@"
	exit
fi
[ "$(id -u)" = 0 ] || { echo 'Run this script as root, so that it can read the files.' >&2; exit 2; }
cd / || exit

# run TITLE COMMAND...: error messages stay out of the output, because they can quote secrets.
run() {
	echo "==> $host: $1 <=="
	shift
	if output=$("$@" 2>/dev/null); then printf '%s\n' "$output" | mask; else echo '<failed>'; fi
}
# process NAME cmdline|environ
process() { pid=$(pgrep -of "^([^ ]*python[^ ]* (-[a-zA-Z]+ )*)?([^ ]*/)?$1( |\$)") && tr '\0' '\n' <"/proc/$pid/$2"; }
variable() { process "$1" environ | sed -n "s/^$2=//p"; }
# configs NAME USUAL_FILE...: the files that the running program was given, or else the usual ones.
configs() {
	given=$(process "$1" cmdline | sed 's/^--[a-z-]*=//' | grep -E '^/.*\.(ya?ml|cfg|conf|ini)$')
	shift
	if [ "$given" ]; then echo "$given"; else ls -d "$@" 2>/dev/null; fi
}
each() { while read -r name; do show "$name"; done; }
version() { "$@" 2>&1 | grep -oE '[0-9]+(\.[0-9]+)+' | head -n 1; }
as_owner() { timeout 20 runuser -u "$(stat -c %U "$data")" -- "$@"; }
# postmaster.pid has the port and the socket's folder.
sql() { (cd "$data" && as_owner psql -XAtqw -d postgres -p "$(sed -n 4p postmaster.pid)" -h "$(readlink -f "$(sed -n 5p postmaster.pid)")" -c "$1"); }
variables() { process patroni environ | grep '^PATRONI_' || :; }
ctl() { variables | { while read -r one; do export "${one?}"; done; timeout 20 patronictl ${config:+-c "$config"} "$1"; }; }

config=$(configs patroni /etc/patroni/config.yml /etc/patroni/patroni.y*ml /etc/patroni.y*ml | head -n 1)
data=
if [ "$config$(variables)" ]; then
	show "$config"
	run "Patroni's variables" variables
	run 'patronictl show-config' ctl show-config
	run 'patronictl list' ctl list
	data=$(readlink "/proc/$(pgrep -of '^[^ ]*postgres .*--cluster_name=')/cwd")
fi
if [ "$data" ]; then
	show "$(sql 'SHOW hba_file' 2>/dev/null || echo "$data/pg_hba.conf")" "$data/postgresql.base.conf" "$data/postgresql.auto.conf"
	run pg_settings sql "SELECT name || ' = ' || quote_literal(current_setting(name)) FROM pg_settings
		WHERE name ~ '^(archive_(mode|command|library)|fsync|full_page_writes|synchronous_commit|max_slot_wal_keep_size)$'"
fi
if process etcd cmdline >/dev/null; then
	configs etcd /etc/default/etcd /etc/etcd/etcd.conf /etc/etcd/*.env /etc/systemd/system/etcd.service "$(variable etcd ETCD_CONFIG_FILE)" | each
	urls=$(variable etcd ETCD_ADVERTISE_CLIENT_URLS)
	run 'etcdctl member list' env ETCDCTL_API=3 ETCDCTL_CACERT="$(variable etcd ETCD_TRUSTED_CA_FILE)" ETCDCTL_CERT="$(variable etcd ETCD_CERT_FILE)" \
		ETCDCTL_KEY="$(variable etcd ETCD_KEY_FILE)" timeout 20 etcdctl --endpoints="${urls:-127.0.0.1:2379}" member list
fi
{
	configs haproxy /etc/haproxy/haproxy.cfg
	configs keepalived /etc/keepalived/keepalived.conf
	grep -sE '^\s*script\s' /etc/keepalived/keepalived.conf | grep -oE '/[A-Za-z0-9_./-]+' | xargs -r grep -sIlE '^#!.*sh\b'
	configs pgbouncer /etc/pgbouncer/pgbouncer.ini
	configs vip-manager /etc/default/vip-manager /etc/default/vip-manager.yml
} | each
show /etc/pgbackrest.conf /etc/pgbackrest/pgbackrest.conf

printf '==> %s: state <==\n[collected]\n' "$host"
echo "running = $(ps -C haproxy,keepalived,pgbouncer -o comm= | sort -u | xargs)"
for program in patroni etcd keepalived pgbouncer; do echo "$program = $(version $program --version)"; done
echo "haproxy = $(version haproxy -v)"
[ "$data" ] || exit 0
echo "postgresql = $(version sql 'SHOW server_version')"
# Opening the device would start the watchdog.
device=$(sed -n 's,^ *device: *.\?\(/dev/[a-z0-9]*\).*,\1,p' "${config:-/dev/null}")
if as_owner test -w "${device:-/dev/watchdog}"; then echo 'watchdog = yes'; else echo 'watchdog = no'; fi
[ "$(sql 'SELECT pg_is_in_recovery()' 2>/dev/null)" = f ] || exit 0
sql "SELECT 'archiver = ' || CASE WHEN last_failed_time > coalesce(last_archived_time, '-infinity') THEN 'failing'
		WHEN archived_count > 0 THEN 'working' ELSE 'idle' END FROM pg_stat_archiver
	UNION ALL SELECT 'leader_slots = ' || count(*) FROM pg_replication_slots
	UNION ALL SELECT format('slot.%s = %s %s MB %s', slot_name, CASE WHEN active THEN 'active' ELSE 'inactive' END,
		coalesce(round((pg_current_wal_lsn() - restart_lsn) / 1048576), 0), to_json(s) ->> 'wal_status') FROM pg_replication_slots s"
stanza=$(sql 'SHOW archive_command' | grep -oE -- '--stanza[= ][A-Za-z0-9_-]+' | tr ' ' =)
if info=$(as_owner pgbackrest ${stanza:+"$stanza"} info 2>/dev/null) && echo "$info" | grep -qE 'status: (ok|error .no valid backups)'; then
	echo "backups = $(echo "$info" | grep -c ' backup: ')"
fi
