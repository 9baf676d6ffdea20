package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Output;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the script zip's install.sh with stand-ins for everything that touches a host. */
@Requires(Requirement.BASH)
class InstallScriptTests {

	private static final String STAND_INS = """
			id() { echo 0; }
			ip() { echo '2: eth0 inet 192.0.2.11/24'; }
			update() { :; }
			each_file() { :; }
			describe_secrets() { :; }
			check_secrets() { :; }
			ctl() { echo "$1"; }
			query() { :; }
			await() { shift; said=$("$@"); }
			""";

	private static final String HEALTHY = """
			rows=$'main\\tpg1\\th\\tLeader\\trunning\\nmain\\tpg2\\th\\tQuorum Standby\\tstreaming\\nmain\\tpg3\\th\\tQuorum Standby\\tstreaming'
			said_by_leader='{"application_name": "pg2", "state": "streaming"}, {"application_name": "pg3", "state": "streaming"}'
			said_by_leader+=', "state": "running", "synchronous_mode_strict": true'
			ctl() { echo "$rows"; }; ask_member() { echo "$said_by_leader"; }; curl() { echo postgresql_write,BACKEND,0,UP,0; }
			systemctl() { :; }; nft() { :; }; ask_etcd() { :; }; vip_is_up() { :; }; role() { :; }; backup_problems() { :; }
			has_vrrp_socket() { :; }; query_here() { :; }; query_member() { :; }
			state=.; touch copied
			""";

	@TempDir
	private Path folder;

	@ParameterizedTest
	@ValueSource(strings = { "", "files", "check", "recheck", "apply /etc/patroni/config.yml", "certificates" })
	void otherSecretsStopACommandBeforeItsFirstStep(String command) throws IOException {
		String host = "check_secrets() { complain other secrets; }";
		Output output = run(Sample.DEFAULT_SCRIPT, host, command.isEmpty() ? new String[0] : command.split(" "));
		assertThat(output.failed()).isTrue();
		assertThat(output.text()).isEqualTo("pg1: other secrets\npg1: nothing was changed\n");
	}

	@Test
	void aStoppedMemberOnlyPassesTheCheckForACorrection() throws IOException {
		String stopped = "role() { false; }";
		assertThat(run(Sample.DEFAULT_SCRIPT, stopped, "check").text()).contains("fix this member first");
		assertThat(run(Sample.DEFAULT_SCRIPT, stopped, "recheck").orThrow()).contains("passes its checks");
		assertThat(run(Sample.DEFAULT_SCRIPT, stopped, "wait").failed()).isTrue();
	}

	@Test
	void aChangeCanOnlyAddTheFilesThatEarlierReleasesLacked() throws IOException {
		String lacking = "each_file() { $1 - - - %1$s; }; check_design %2$s; exit";
		String timer = "/etc/systemd/system/pg-ha-backup.timer";
		assertThat(run(Sample.DEFAULT_SCRIPT, lacking.formatted(timer, timer)).orThrow()).isEmpty();
		assertThat(run(Sample.DEFAULT_SCRIPT, lacking.formatted(timer, "")).text()).contains("lacks files");
		assertThat(run(Sample.DEFAULT_SCRIPT, lacking.formatted("/lacking", "/lacking")).text())
			.contains("lacks files");
	}

	@Test
	void onlyAnEarlyRestartCanLeaveAnotherOnePending() throws IOException {
		String pending = "role() { echo replica; }; needs_no_restart() { false; }";
		assertThat(run(Sample.DEFAULT_SCRIPT, pending, "restart", "replica", "early").orThrow()).isEqualTo("restart\n");
		assertThat(run(Sample.DEFAULT_SCRIPT, pending, "restart", "replica").failed()).isTrue();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			:                                                    |
			rows=${rows/Leader/Replica}                          | no member leads
			ask_member() { false; }                              | no member leads
			rows=${rows/%streaming/stopped}                      | pg3 doesn't stream from pg1
			said_by_leader=${said_by_leader/streaming/catchup}   | pg2 doesn't stream from pg1
			rows=${rows//Quorum Standby/Replica}                 | too few replicas confirm commits
			said_by_leader+='"pause": true'                      | maintenance mode is on
			rows=${rows/%streaming/starting}                     | psql -p 5432 -c CHECKPOINT
			rows=${rows/Leader/Promoted}                         | pg1 has the leader lock, and is being promoted
			has_vrrp_socket() { false; }                         | run systemctl restart keepalived
			ctl() { false; }                                     | etcd doesn't answer
			ask_etcd() { false; }                                | an etcd member doesn't answer
			nft() { false; }                                     | ports on pg1 are open
			curl() { echo postgresql_write,BACKEND,0,DOWN,0; }   | HAProxy on pg1 reaches no leader
			""")
	void finishAndStatusOnlyPassForAHealthyCluster(String fault, String problem) throws IOException {
		String host = HEALTHY + fault + "\n";
		Output status = run(Sample.DEFAULT_SCRIPT, host, "status");
		Output finish = run(Sample.DEFAULT_SCRIPT, host, "finish");
		assertThat(status.text()).contains((problem != null) ? problem : "main is healthy");
		assertThat(status.failed()).isEqualTo(problem != null);
		assertThat(finish.text().contains("pg1 is ready")).isEqualTo(problem == null);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					query_member() { return 2; }; query_here() { return 2; }       | main is healthy
					damage_of() { [ $1 != pg3 ] && return; echo damaged pages; }   | pg3 has damaged pages: see
					query_member() { [ "$1 $(cat)" = "pg2 SHOW synchronous_commit" ] && echo local; } | wait on pg2, so a failover can lose
					query_here() { grep -q pg_subscription && echo a subscription; } | a subscription, so a failover can lose
					said_by_leader=${said_by_leader/true/false}                    | strict mode is off
					""")
	void onlyTheStatusFailsForDataAtRisk(String fault, String said) throws IOException {
		Output status = run(Sample.DEFAULT_SCRIPT, HEALTHY + fault + "\n", "status");
		assertThat(status.text()).contains(said);
		assertThat(status.failed()).isEqualTo(!said.equals("main is healthy"));
		assertThat(run(Sample.DEFAULT_SCRIPT, HEALTHY + fault + "\n", "finish").orThrow()).contains("pg1 is ready");
	}

	@Test
	void bothZipsFindTheSameRolesAndDatabasesThatDoNotWait() throws IOException {
		String program = Files.readString(Path.of("src/bundle/python/pg_ha/commits.py"));
		int start = program.indexOf("FROM pg_db_role_setting");
		assertThat(Sample.DEFAULT_SCRIPT.bundle().file("install.sh").text())
			.contains(program.substring(start, program.indexOf("\"\"\"", start)));
	}

	@ParameterizedTest
	@CsvSource({ "Replica, 4, true", "Replica, 5, false", "Leader, 4, false" })
	void onlyAnOutdatedMemberWithoutALeaderIsToldToStepAside(String role, int timeline, boolean told)
			throws IOException {
		String host = HEALTHY + """
				rows=$'main\\tpg1\\th\\t%s\\trunning\\t5\\nmain\\tpg2\\th\\tReplica\\trunning\\t%d'
				ask_member() { false; }
				""".formatted(role, timeline);
		String said = run(Sample.DEFAULT_SCRIPT, host, "status").text();
		assertThat(said).contains("no member leads").doesNotContain("On pg1");
		assertThat(said.contains("On pg2, run: systemctl stop patroni; sleep ")).isEqualTo(told);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			:                                   |                | pg2 is the leader
			:                                   | pg3            | pg3 is the leader
			damaged=pg2                         |                | pg3 is the leader
			damaged=pg1,pg2,pg3                 |                | pg2 is the leader
			unlogged=cache                      | empty-unlogged | pg2 is the leader
			unlogged=cache                      |                | would empty these unlogged tables: cache
			filled_unlogged_tables() { false; } |                | the search for unlogged tables failed
			damaged=pg2                         | pg2            | pg2 has damaged pages. Choose from: pg3
			damaged=pg2,pg3                     |                | every replica that could take over has damaged pages
			rows=${rows/Quorum Standby/Replica} | pg2            | pg2 isn't a synchronous replica
			:                                   | pg9            | pg9 isn't a synchronous replica
			rows=${rows/%streaming/stopped}     |                | pg3 doesn't stream
			role() { echo replica; }            |                | Run this on the leader
			""")
	void aSwitchoverLosesNoData(String state, String argument, String said) throws IOException {
		String host = HEALTHY
				+ """
						role() { echo leader; }; damaged='' unlogged=''
						damage_of() { case $damaged in *$1*) echo damaged pages ;; esac; }; filled_unlogged_tables() { echo "$unlogged"; }
						ctl() { case $1 in list) echo "$rows" ;; *) echo "$4 is the leader" >switched ;; esac; }
						"""
				+ state + "\n";
		Output output = run(Sample.DEFAULT_SCRIPT, host, ("switchover " + Objects.toString(argument, "")).split(" "));
		assertThat(output.text()).contains(said);
		assertThat(output.failed()).isEqualTo(!said.endsWith("is the leader"));
		if (output.failed()) {
			assertThat(this.folder.resolve("switched")).doesNotExist();
		}
		else {
			assertThat(this.folder.resolve("switched")).hasContent(said);
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			:                                                             | stop rm start
			role() { echo leader; }                                       |
			ask_member() { false; }                                       |
			said_by_leader+='"pause": true'                               |
			ask_member() { [ ! -s steps ] && echo "$said_by_leader"; }    | stop start
			""")
	void aRebuildOnlyDeletesDataWhileAnotherMemberLeads(String state, String steps) throws IOException {
		String host = HEALTHY + ": >steps; systemctl() { printf '%s ' $1 >>steps; }; rm() { printf 'rm ' >>steps; }\n";
		Output output = run(Sample.DEFAULT_SCRIPT, host + state + "\n", "rebuild");
		assertThat(Files.readString(this.folder.resolve("steps")).strip()).isEqualTo(Objects.toString(steps, ""));
		assertThat(output.failed()).isEqualTo(!"stop rm start".equals(steps));
	}

	@ParameterizedTest
	@CsvSource({ "2, 4.0.7-3, true", "0, 4.0.7-3, false", "2, 5.0.0-1, false" })
	@Requires(Requirement.HOST_SHELL)
	void strictOvercommitIsRefusedIfItCanHangPatroni(int mode, String version, boolean refused) throws IOException {
		String host = """
				sysctl() { echo %d; }; apt-cache() { printf '  Installed: (none)\\n  Candidate: %s\\n'; }
				dpkg() { [ "${2%%%%-*}" = 4.0.7 ]; }; check_clock() { :; }; curl() { :; }; state=none; folder=.
				set +e; find_host; check_host; exit
				""".formatted(mode, version);
		assertThat(run(Sample.DEFAULT_SCRIPT, host).text().contains("vm.overcommit_memory is 2")).isEqualTo(refused);
	}

	@Test
	void onRhelTheClustersPackagesAreLockedAndPatroniIsNotRestartedByItsUpdate() throws IOException {
		String host = """
				rpm() { printf '%s\\n' bash patroni patroni-etcd postgresql17-libs pg_cron_17 etcd haproxy openssl-libs; }
				dnf() { :; }; xargs() { echo "$*" $(cat); }; touch() { echo "$*"; }
				""";
		assertThat(run(Sample.RHEL, host, "hold").orThrow()).contains(
				"versionlock add patroni patroni-etcd postgresql17-libs pg_cron_17 etcd haproxy\n",
				"/etc/patroni/no-restart-on-upgrade");
	}

	@ParameterizedTest
	@ValueSource(strings = { "finish", "files", "check", "apply /etc/none", "certificates" })
	void aCommandThatSucceedsDeletesTheCopiedSecrets(String command) throws IOException {
		Path secret = Files.createDirectories(this.folder.resolve("pg1/etc")).resolve("patroni_env.conf");
		Path config = Files.writeString(secret.resolveSibling("other.conf"), "");
		Files.writeString(secret, "secret");
		String host = HEALTHY
				+ "create_folders() { :; }; check_change() { :; }; apply() { :; }; install_certificates() { :; }\n";
		run(Sample.DEFAULT_SCRIPT, host + "check_secrets() { complain no; }; finish() { false; }\n",
				command.split(" "));
		assertThat(secret).exists();
		run(Sample.DEFAULT_SCRIPT, host, command.split(" ")).orThrow();
		assertThat(secret).doesNotExist();
		assertThat(config).exists();
	}

	@Test
	void aReloadUsesTheUnitOfTheSameChange() throws IOException {
		String host = """
				systemctl() { echo "$*"; }; readlink() { echo target; }; cp() { :; }; cat() { :; }; mv() { :; }; folder=.
				apply /etc/haproxy/haproxy.cfg /etc/systemd/system/haproxy.service.d/pg-ha.conf; exit
				""";
		assertThat(run(Sample.DEFAULT_SCRIPT, host).orThrow()).isEqualTo("daemon-reload\nreload haproxy\n");
	}

	@Test
	void aHostWithoutPgdgIsRefused() throws IOException {
		Sample ubuntu = Sample.DEFAULT_SCRIPT.with(Map.of("platform", "ubuntu-24"), Map.of());
		String offering = "apt-get() { :; }; apt-cache() { echo '%s'; }; find_host; check_packages; refuse_if_any; exit";
		assertThat(run(ubuntu, offering.formatted("patroni | 3.2.2-2 | noble/universe")).text())
			.contains("PGDG's patroni", "nothing was changed");
		assertThat(run(ubuntu, offering.formatted("patroni | 4.1.4-1.pgdg24.04+1 | noble/main")).orThrow()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "ubuntu-24, add-apt-repository universe", "debian-13, apt sources", "rhel-9, new minor release" })
	void packagesThatDoNotResolveStopTheInstallationBeforeAnyChange(String platform, String cause) throws IOException {
		String host = """
				state=none; check_distribution() { :; }; check_host() { :; }; check_postgresql() { :; }; check_unused() { :; }
				mkdir() { echo changed; exit 1; }; apt-cache() { echo pgdg; }; apt-get() { echo 'E: no click'; return 100; }
				dnf() { case $* in *--downloadonly*patroni*) echo 'E: no click'; return 1 ;; esac; }
				""";
		Sample sample = Sample.DEFAULT_SCRIPT.with(Map.of("platform", platform), Map.of());
		assertThat(run(sample, host).text()).contains("E: no click", cause).endsWith("nothing was changed\n");
	}

	@Test
	void anActiveUfwGetsTheRulesThatItLacks() throws IOException {
		String host = """
				ufw() { case $1 in status) echo 'Status: %s' ;; show) echo 'ufw allow from 192.0.2.12 to any port 2380 proto tcp' ;; esac; }
				find_host; check_ufw; exit
				""";
		assertThat(run(Sample.DEFAULT_SCRIPT, host.formatted("inactive")).text()).isEmpty();
		assertThat(run(Sample.DEFAULT_SCRIPT, host.formatted("active")).text())
			.contains("ufw allow from 192.0.2.13 to any port 2380 proto tcp", "ufw allow from 192.0.2.12 proto vrrp")
			.doesNotContain("192.0.2.12 to any port 2380", "22/tcp", "port 22 ");
		assertThat(Sample.DEFAULT_SCRIPT.bundle().file("install.sh").text()).contains("\tcheck_ufw\n");
		assertThat(Sample.DEFAULT.bundle().file("hosts/pg1/preflight.sh").text()).contains("\nneeds_in_ufw 'from ");
	}

	@Test
	void finishWaitsUntilSomeHostHasTheVipAndNeedsNoLoginShell() throws IOException {
		String host = """
				role() { :; }; curl() { return 7; }; systemctl() { :; }; take_first_backup() { :; }; su() { false; }
				is_ready() { :; }; services=etcd
				timeout() { echo "$*" >&2; }
				ip() { case $* in neigh*) echo '%s' ;; -4*) echo '2: eth0 inet %s/24' ;; esac; }
				find_host; finish; exit
				""";
		assertThat(run(Sample.DEFAULT_SCRIPT, host.formatted("dev eth0 FAILED", "192.0.2.11")).failed()).isTrue();
		assertThat(run(Sample.DEFAULT_SCRIPT, host.formatted("lladdr 02:00:00:00:00:12", "192.0.2.11")).orThrow())
			.contains("list");
		assertThat(run(Sample.DEFAULT_SCRIPT, host.formatted("", "192.0.2.41")).orThrow())
			.contains("runuser -u postgres -- pgbackrest");
	}

	@Test
	void certificatesOnlyCountAsInstalledOnceEachServiceAnswersWithThem() throws IOException {
		String host = """
				systemctl() { :; }; ask_etcd() { :; }; trust_added_ca() { :; }
				timeout() { case $* in *:%s*) echo old ;; *) echo new ;; esac; }
				openssl() { case $* in *-in*) echo new ;; *) cat ;; esac; }
				""";
		assertThat(run(Sample.DEFAULT_SCRIPT, host.formatted("none"), "certificates").orThrow())
			.contains("uses the certificates");
		for (String port : List.of("8008", "5432")) {
			assertThat(run(Sample.DEFAULT_SCRIPT, host.formatted(port), "certificates").text())
				.contains("port " + port + " does not use")
				.doesNotContain("uses the certificates");
		}
	}

	@Test
	void firewalldsRulesGoIntoTheInterfacesZoneOrElseTheDefaultOne() throws IOException {
		String host = """
				firewall-cmd() {
					case $* in --get-zone-of-interface=eth0) %s ;; --get-default-zone) echo public ;; *--add-*) echo "$*" ;; esac
				}
				find_host; open_ports; exit
				""";
		assertThat(run(Sample.RHEL, host.formatted("echo internal")).orThrow().lines()).isNotEmpty()
			.allMatch((rule) -> rule.contains("--zone=internal "));
		assertThat(run(Sample.RHEL, host.formatted("echo no zone; return 2")).orThrow().lines()).isNotEmpty()
			.allMatch((rule) -> rule.contains("--zone=public "));
	}

	private Output run(Sample sample, String host, String... arguments) throws IOException {
		String text = sample.bundle().file("install.sh").text();
		assertThat(text).containsOnlyOnce("### Start here");
		Path script = Files.writeString(this.folder.resolve("install.sh"),
				text.replace("### Start here", STAND_INS + host));
		return Command.of(arguments).after(List.of("bash", script.toString())).run();
	}

}
