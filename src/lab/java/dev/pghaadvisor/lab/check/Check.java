package dev.pghaadvisor.lab.check;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import dev.pghaadvisor.lab.machine.Root;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Output;
import dev.pghaadvisor.support.Requirement;

/**
 * A program that validates some of a bundle's files, and the script that calls it. Every
 * script receives the file's path as $1 and fails with an error message if the file is
 * invalid.
 */
enum Check {

	/** {@code -dW} turns warnings into errors. The unit creates the state file. */
	HAPROXY("hosts/.*/haproxy\\.cfg", "echo 1 >/run/haproxy.state; haproxy -dW -c -f \"$1\"",
			"listen twice\n    bnid *:1\n"),

	/** Prints nothing for a valid file. */
	KEEPALIVED("hosts/.*/keepalived\\.conf", """
			check=/usr/local/sbin/pg-ha-keepalived-check
			[ -x $check ] || check="keepalived -t -f"
			complaints=$($check "$1" 2>&1) || { echo "$complaints"; exit 1; }
			[ -z "$complaints" ] || { echo "$complaints"; exit 1; }
			""", "vrrp_instance again {\n    virtual_router 51\n}\n"),

	/** Uses the bundle's own script, which filters out harmless errors. */
	PATRONI("hosts/.*/patroni/config\\.yml", """
			chown -R postgres /var/lib/postgresql
			runuser -u postgres -- /usr/local/sbin/pg-ha-patroni-check "$1" 2>&1
			""", "restapi:\n  listen: nowhere\n"),

	/**
	 * Starts one of the three etcd members. That member gets as far as requesting votes.
	 */
	ETCD("hosts/.*/etc/(default/etcd|etcd/etcd\\.conf)", """
			set -a
			. "$1"
			set +a
			install -d -o etcd -g etcd -m 0700 "$ETCD_DATA_DIR"
			# What an earlier one said must not be taken for what this one says.
			rm -f /run/etcd.log
			setpriv --reuid=etcd --regid=etcd --clear-groups etcd >/run/etcd.log 2>&1 &
			asks=
			for try in $(seq 100); do
				! grep -qs 'starting a new election' /run/etcd.log || { asks=yes; break; }
				kill -0 $! 2>/dev/null || break
				sleep 0.1
			done
			kill -KILL $! 2>/dev/null || true
			[ "$asks" ] || { cat /run/etcd.log; exit 1; }
			if grep -i 'unrecognized\\|deprecated' /run/etcd.log; then exit 1; fi
			""", "ETCD_LISTEN_PEER_URLS=nonsense\n"),

	/**
	 * PgBouncer has no config check, so start it. PgBouncer only warns about a bad line
	 * in pg_hba.conf.
	 */
	PGBOUNCER("hosts/.*/etc/pgbouncer/.*", """
			install -d -o postgres /run/postgresql
			: >/run/pgbouncer.log
			case $1 in */relay.ini) ini=/etc/pgbouncer/relay.ini ;; *) ini=/etc/pgbouncer/pgbouncer.ini ;; esac
			pgbouncer -u postgres "$ini" >/run/pgbouncer.log 2>&1 &
			until grep -qE 'process up|FATAL' /run/pgbouncer.log; do sleep 0.05; done
			kill -KILL $! || true
			wait
			if grep -E 'WARNING|ERROR|FATAL' /run/pgbouncer.log; then exit 1; fi
			""", "no_such_setting = 1\n"),

	/**
	 * Each pgBackRest command reads its own sections and warns about unknown options.
	 */
	PGBACKREST("hosts/.*/pgbackrest\\.conf", """
			export PGBACKREST_REPO1_CIPHER_PASS=check PGBACKREST_REPO1_S3_KEY=check PGBACKREST_REPO1_S3_KEY_SECRET=check
			for command in archive-push backup; do
				said=$(pgbackrest --config="$1" --stanza=main help $command 2>&1) || { echo "$said"; exit 1; }
				if echo "$said" | grep -E 'WARN:|ERROR:'; then exit 1; fi
			done
			""", "compress-type=none-such\n"),

	/** Starts the exporter with these arguments. */
	EXPORTER("hosts/.*/default/prometheus-.*", """
			set -af
			. "$1"
			: >/run/exporter.log
			"$(basename "$1")" $ARGS >/run/exporter.log 2>&1 &
			until grep -qE 'Listening on|error: ' /run/exporter.log; do sleep 0.05; done
			kill -KILL $! || true
			wait
			grep -q 'Listening on' /run/exporter.log || { cat /run/exporter.log; exit 1; }
			""", "ARGS=--no-such-flag\n"),

	PROMETHEUS("prometheus\\.yml", "promtool check config --syntax-only \"$1\"", "no_such_key: 1\n"),

	ALERTS("alerts\\.yml", "promtool check rules \"$1\"", "      - {alert: Broken, expr: 'sum('}\n"),

	/** Imports the module, which fails if the host lacks a module that it needs. */
	PYTHON_MODULE("hosts/.*/lib/pg-ha/.*\\.py", """
			cd "${1%/lib/pg-ha/*}/lib/pg-ha"
			python3 -B -W error -c "import $(echo "${1#*/lib/pg-ha/}" | sed 's/[.]py$//; s,/,.,')"
			""", "def broken(:\n"),

	/** Runs the file on a new server, which must then have no damage, or no timeout. */
	SQL("hosts/.*/patroni/(damage|superuser)\\.sql", """
			bin=$(ls -d /usr/lib/postgresql/*/bin | tail -n 1)
			data=$(mktemp -d)
			chown postgres "$data"
			cd /
			as() { setpriv --reuid=postgres --regid=postgres --clear-groups env LC_ALL=C "$@"; }
			as "$bin/initdb" -N -A trust "$data" >/dev/null
			as "$bin/pg_ctl" -s -D "$data" -l "$data/log" -o "-k $data -h '' -c statement_timeout=1h" start
			trap 'as "$bin/pg_ctl" -s -D "$data" -m immediate stop; rm -r "$data"' EXIT
			said=$(as "$bin/psql" -XqAt -h "$data" -v ON_ERROR_STOP=1 <"$1")
			case $1 in
			*/damage.sql) [ -z "$said" ] ;;
			*) [ "$(as "$bin/psql" -XAt -h "$data" -c 'SHOW statement_timeout')" = 0 ] ;;
			esac
			""", "SELCT 1;\n"),

	TOML("hosts/.*\\.toml", "python3 -c 'import sys, tomllib; tomllib.load(open(sys.argv[1], \"rb\"))' \"$1\"",
			"[unclosed\n"),

	NFTABLES("hosts/.*\\.nft", "nft -c -f \"$1\"", "table inet broken { chain }\n"),

	/**
	 * Writes only network namespace settings, because the others would affect this host.
	 */
	SYSCTL("hosts/.*/sysctl\\.d/.*", """
			grep '^net[.]' "$1" | sysctl -e -w -p - >/dev/null
			sed -n 's/^-\\{0,1\\}\\([a-z][a-z0-9_.]*\\) *=.*/\\1/p' "$1" | while read -r key; do
				sysctl -n "$key" >/dev/null || exit 1
			done
			if grep -v '^#\\|^$\\|^-\\{0,1\\}[a-z][a-z0-9_.]* = [0-9]*$' "$1"; then exit 1; fi
			""", "net.ipv4.no_such_setting = 1\n"),

	/** A drop-in is checked through the unit it belongs to. */
	SYSTEMD("hosts/.*/systemd/system/.*", """
			unit=$1
			case $unit in *.d/*.conf) unit=$(basename "${unit%/*}" .d) ;; esac
			complaints=$(systemd-analyze verify --man=no "$unit" 2>&1) || { echo "$complaints"; exit 1; }
			[ -z "$complaints" ] || { echo "$complaints"; exit 1; }
			""", "[Service]\nRestart=sometimes\n"),

	/** journald reads the file and reports unknown settings. */
	JOURNAL("hosts/.*/journald\\.conf\\.d/.*", """
			# In a namespace of its own it takes its settings from another file and needs no journal that runs.
			{ cat "$1"; echo Audit=no; } >/etc/systemd/journald@check.conf
			complaints=$(SYSTEMD_LOG_TARGET=console SYSTEMD_LOG_LEVEL=warning timeout 2 \\
				/usr/lib/systemd/systemd-journald check 2>&1 | grep 'journald@check.conf' || true)
			rm /etc/systemd/journald@check.conf
			[ -z "$complaints" ] || { echo "$complaints"; exit 1; }
			""", "NoSuchSetting=1\n"),

	/** Compiles the script and prints its help. */
	PYTHON("hosts/.*/sbin/pg-ha-(pooler|gate|admission|site|switchover|divergence|strict|import|cluster|logins|extensions|roles|backup|restore|upgrade)",
			"""
					python3 -W error -c 'import ast, pathlib, sys; ast.parse(pathlib.Path(sys.argv[1]).read_text())' "$1"
					python3 "$1" 2>&1 | grep -q "$(basename "$1") [a-z]"
					""",
			"def broken(:\n"),

	/** Compiles the program and prints its usage. */
	RESHAPE("plays/(?!status_(clients|election|facts|failover|settings|storage)).*\\.py",
			"python3 -W error \"$1\" 2>&1 | grep -q \"^$(basename \"$1\") [A-Z]\"", "def broken(:\n"),

	/** Python files that are only imported. */
	CALLBACK("(callback_plugins/.*|plays/status_(clients|election|facts|failover|settings|storage))\\.py",
			"python3 -W error -m ast \"$1\" >/dev/null", "def broken(:\n"),

	/** Compiles the script with warnings enabled and prints its usage. */
	WRITER("writer\\.py",
			"""
					python3 -W error -c 'import pathlib, sys; compile(pathlib.Path(sys.argv[1]).read_text(), sys.argv[1], "exec")' "$1"
					python3 "$1" 2>&1 | grep -q 'writer.py .* SECONDS'
					""",
			"def broken(:\n"),

	/** Debian's Patroni reads EL's file once the paths exist. */
	PATRONI_ON_EL("hosts/.*/patroni/patroni\\.yml",
			"""
					install -d -o postgres /var/lib/pgsql
					for folder in /usr/lib/postgresql/*; do ln -sfn "$folder" "/usr/pgsql-${folder##*/}"; done
					if runuser -u postgres -- patroni --validate-config --ignore-listen-port "$1" 2>&1 | grep -v -e 'is not reachable$' -e 'mode quorum is not a boolean$'; then exit 1; fi
					""",
			"restapi:\n  listen: nowhere\n"),

	SHELL(".*/(install|preflight)\\.sh|(prepare|install)\\.sh|hosts/.*/(sbin|keepalived|patroni)/(?!pg-ha-(?:pooler|gate|admission|site|switchover|divergence|strict|import|cluster|logins|extensions|roles|backup|restore|upgrade)$)[^.]*(\\.sh)?",
			"""
					dash -n "$1"
					busybox sh -n "$1"
					shellcheck -s sh "$1"
					""", "echo $not_quoted_and_never_set\n"),

	/** Every line of the list must appear in apt's parsed configuration. */
	APT("hosts/.*/apt\\.conf\\.d/.*", """
			understood=$(APT_CONFIG="$1" apt-config dump Unattended-Upgrade::Package-Blacklist)
			[ "$(echo "$understood" | sort -u | grep -c ':: ')" -eq "$(grep -c '"' "$1")" ] || {
				echo "$understood"
				exit 1
			}
			""", "\"not closed\n"),

	/**
	 * Parses the file as needrestart does and looks up one of the cluster's programs.
	 */
	NEEDRESTART("hosts/.*/needrestart/conf\\.d/.*",
			"""
					perl -we 'use strict; our %nrconf = (override_rc => {});
						my $text = do { local(@ARGV, $/) = $ARGV[0]; <> };
						eval "no strict; $text; 1" or die $@;
						my ($chosen) = map { $nrconf{override_rc}{$_} } grep { "patroni.service" =~ /$_/ } keys %{$nrconf{override_rc}};
						die "patroni.service is chosen\\n" if $chosen // 1;' "$1"
					""",
			"$nrconf{override_rc}{broken\n"),

	/** Debian's package reads this file before it creates its own cluster. */
	CREATECLUSTER("hosts/.*/createcluster\\.d/.*", """
			value=$(perl -I/usr/share/postgresql-common -e 'use PgCommon; my %c = PgCommon::read_conf_file($ARGV[0]);
				print $c{"create_main_cluster"};' "$1")
			[ "$value" = false ] || { echo "create_main_cluster is '$value'"; exit 1; }
			""", "create_main_cluster = true\n"),

	PLAYBOOK(
			"(site|status|switchover|import|promote|reshape|replace|verify|drill|renew|rotate|fetch-secrets|restore|cancel-restore|recover|rehearse|update|upgrade|rollback)\\.yml",
			"""
					cd "$(dirname "$1")"
					complaints=$(ansible-playbook --syntax-check "$@" 2>&1 >/dev/null) || { echo "$complaints"; exit 1; }
					[ -z "$complaints" ] || { echo "$complaints"; exit 1; }
					""",
			"- hosts: all\n  tasks:\n    - no_such_module:\n"),

	INVENTORY("inventory\\.yml", """
			cd "$(dirname "$1")"
			out=$(ansible-inventory --list 2>&1) || { echo "$out"; exit 1; }
			if echo "$out" | grep -i 'warning\\|error'; then exit 1; fi
			""", "not: [closed\n"),

	ANSIBLE_CFG("ansible\\.cfg",
			"""
					cd "$(dirname "$1")"
					out=$(ansible-config dump --only-changed 2>&1) || { echo "$out"; exit 1; }
					# Newer versions warn about two of their own plugins, which the bundle doesn't use.
					if echo "$out" | grep -vE '(oneline|tree) has been deprecated|Deprecation warnings can' | grep -i 'warning\\|error'; then exit 1; fi
					""",
			"[unclosed\n"),

	DATA("(topology|dashboard)\\.json|(answers|generated-from)\\.yaml|(tasks|plays)/.*\\.yml|hosts/.*/pg-ha/roles\\.yml",
			"python3 -c 'import sys, yaml; [yaml.load(open(name), yaml.CSafeLoader) for name in sys.argv[1:]]' \"$@\"",
			"}}\n"),

	CHECKSUMS("SHA256SUMS", "cd \"$(dirname \"$1\")\" && sha256sum --strict --quiet -c \"$1\"",
			"0000000000000000000000000000000000000000000000000000000000000000  README.md\n");

	private final Pattern path;

	private final String script;

	private final String breakage;

	Check(String path, String script, String breakage) {
		this.path = Pattern.compile(path);
		this.script = script;
		this.breakage = breakage;
	}

	/** Returns whether this program reads the given bundle file. */
	boolean reads(String pathInBundle) {
		return this.path.matcher(pathInBundle).matches();
	}

	/**
	 * Returns whether one call checks several files, which saves starting the program for
	 * each.
	 */
	boolean takesSeveral() {
		return this.script.contains("\"$@\"");
	}

	/** Checks the files at the given paths in the root file system. */
	Output of(Root root, String... paths) {
		return root.script(this.script, paths).run();
	}

	/**
	 * Runs the check on this host. Use this only for checks that need no other files.
	 */
	Output here(List<Path> paths) {
		Command command = Command.of(paths.stream().map(Path::toString).toArray(String[]::new))
			.after(List.of("sh", "-euc", this.script, "check"));
		Map<String, String> environment = new HashMap<>(System.getenv());
		Requirement.PROGRAMS.addTo(environment);
		return new Command(command.words(), environment, command.folder(), command.seconds()).run();
	}

	/** Returns text that must make the check fail when it is added to a file. */
	String breakage() {
		return this.breakage;
	}

}
