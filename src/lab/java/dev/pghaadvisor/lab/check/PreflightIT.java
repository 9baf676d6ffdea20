package dev.pghaadvisor.lab.check;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.machine.Enclosure;
import dev.pghaadvisor.lab.machine.Image;
import dev.pghaadvisor.lab.machine.Network;
import dev.pghaadvisor.lab.machine.Root;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.support.Output;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests both installers' checks with the real programs in an isolated network. */
@Lab
class PreflightIT {

	/** A plan with hardware requirements that every test machine meets. */
	private static final Map<String, Integer> HARDWARE = Map.of("databaseMemoryGb", 1, "databaseCores", 1, "walDiskGb",
			1);

	private static final ClusterPlan PLAN = Persona.MONITORING.plan(HARDWARE);

	/** Shell functions that give a host its own PostgreSQL, or another flaw. */
	private static final String SERVERS = """
			cd /
			debian() { pg_createcluster 17 main "$@" -- --no-sync >/dev/null; }
			start() { pg_ctlcluster 17 main start >/dev/null 2>&1; }
			create() { install -d -o postgres "$1"; runuser -u postgres -- /usr/lib/postgresql/17/bin/initdb -N "$1" >/dev/null 2>&1; }
			run() { runuser -u postgres -- /usr/lib/postgresql/17/bin/pg_ctl start -D "$1" -l "$1/log" -o "-p $2" >/dev/null; }
			mask() { ln -s /dev/null /etc/systemd/system/postgresql@.service; }
			stub() { printf '#!/bin/sh\\n%s\\n' "$2" >/root/bin/$1; chmod 755 /root/bin/$1; }
			listen() { python3 -m http.server $1 >/dev/null 2>&1 & echo $! >/root/pid; until ss -Hltn "sport = :$1" | grep -q .; do sleep 0.1; done; }
			account() { stub id "case \\$* in *postgres) echo $1 ;; *) echo 0 ;; esac"; }
			lock() { stub sleep :; stub apt-cache :; stub apt-get 'echo E: Could not get lock; exit 100'; }
			install -d -o postgres /run/postgresql
			# In a chroot, systemctl calls every service active.
			mkdir -p /root/bin; stub systemctl false
			""";

	private static Enclosure enclosure;

	private static Network network;

	private static Root host;

	@BeforeAll
	static void plugIn() throws IOException {
		enclosure = Enclosure.open();
		network = Network.bridged(enclosure, "eth0");
		PLAN.hosts().forEach((each) -> network.plug(each.name().value(), each.address() + "/24"));
		host = enclosure.root("pg1", Image.tools(PLAN.shape().platform()));
		enclosure.script("mount -t tmpfs -o size=2g,mode=777 data \"$1/var/lib/postgresql\"", host.folder().toString());
		place(PLAN);
	}

	@AfterEach
	void forget() {
		prepare(host,
				"""
						for pid in /var/lib/postgresql/17/*/postmaster.pid /srv/data/postmaster.pid; do
							[ ! -e $pid ] || runuser -u postgres -- /usr/lib/postgresql/17/bin/pg_ctl stop -m immediate -D ${pid%/*}
						done
						rm -rf /etc/pg-ha /etc/postgresql/17 /var/lib/postgresql/17 /srv/data /etc/systemd/system/postgresql@.service
						[ ! -e /root/pid ] || kill $(cat /root/pid)
						rm -rf /etc/systemd/system/*.service.d/pg-ha.conf /root/pid /root/bin /root/pg1 /etc/fstab /etc/systemd/logind.conf.d
						ip addr flush dev lo to 192.0.2.50
						ln -sf ../usr/lib/os-release /etc/os-release
						""");
	}

	@AfterAll
	static void end() {
		enclosure.close();
	}

	@Test
	void claimsAHostThatPassesAllChecks() {
		assertThat(preflight().orThrow()).isEqualTo("claimed\n");
		assertThat(preflight().orThrow()).isEmpty();
	}

	@Test
	void aDryRunDoesNotClaimTheHost() {
		assertThat(host.script("sh /root/preflight.sh - look").within(60).run().orThrow()).isEmpty();
		assertThat(host.file("/etc/pg-ha")).doesNotExist();
	}

	@Test
	void aRunningClusterCannotChangeItsVip() {
		preflight().orThrow();
		host.script("""
				sed -i 's/VIP [0-9.]*/VIP 192.0.2.99/' /etc/pg-ha/claim
				printf '#!/bin/sh\necho active\n' >/usr/local/bin/systemctl; chmod 755 /usr/local/bin/systemctl
				""").run().orThrow();
		Output output = preflight();
		assertThat(output.failed()).isTrue();
		assertThat(output.text()).contains(
				"pg1: this host runs cluster main, simple design, TLS, VIP 192.0.2.99/24 on eth0",
				"but these files are for cluster main, simple design, TLS, VIP 192.0.2.100/24 on eth0");
		host.script("rm /usr/local/bin/systemctl").run().orThrow();
	}

	@Test
	void theVipsHostPassesAfterItsSubnetHasGrown() {
		preflight().orThrow();
		host.script(
				"""
						sed -i 's,/24 on,/25 on,' /etc/pg-ha/claim
						ip address add 192.0.2.100/25 dev eth0
						printf '#!/bin/sh\n[ "$1" = -q ] || echo active\n' >/usr/local/bin/systemctl; chmod 755 /usr/local/bin/systemctl
						""")
			.run()
			.orThrow();
		Output output = preflight();
		host.script("rm /usr/local/bin/systemctl; ip address del 192.0.2.100/25 dev eth0").run().orThrow();
		assertThat(output.orThrow()).isEmpty();
	}

	/**
	 * The first release claimed a host just by creating a directory, and it didn't
	 * support TLS.
	 */
	@Test
	void rejectsAddingTlsToARunningClusterFromTheFirstRelease() {
		host.script("""
				install -d /etc/pg-ha /etc/patroni /etc/keepalived
				echo '  # Applications connect from this network.' >/etc/patroni/config.yml
				printf '    virtual_router_id 100\n        192.0.2.100/24 dev eth0\n' >/etc/keepalived/keepalived.conf
				printf '#!/bin/sh\necho active\n' >/usr/local/bin/systemctl; chmod 755 /usr/local/bin/systemctl
				""").run().orThrow();
		Output output = preflight();
		assertThat(output.failed()).isTrue();
		assertThat(output.text()).contains("pg1: TLS can't be enabled while the cluster is running");
		assertThat(host.file("/etc/pg-ha/claim")).doesNotExist();
		// All services are stopped during a maintenance window.
		host.script("rm /usr/local/bin/systemctl").run().orThrow();
		assertThat(preflight().orThrow()).isEmpty();
		assertThat(host.script("cat /etc/pg-ha/claim").run().orThrow()).contains("simple design, TLS, VIP");
		host.script("rm -r /etc/patroni/config.yml /etc/keepalived/keepalived.conf").run().orThrow();
	}

	/**
	 * If an earlier attempt started no services, the values can still change and all
	 * checks run again.
	 */
	@Test
	void aVipThatChangedSinceAnEarlierAttemptIsProbed() {
		preflight().orThrow();
		host.script("sed -i 's/VIP [0-9.]*/VIP 192.0.2.99/' /etc/pg-ha/claim").run().orThrow();
		network.plug("stranger", "192.0.2.100/24");
		assertThat(preflight().text()).contains("192.0.2.100 is already used by the machine with the MAC address ");
		network.unplug("stranger");
		assertThat(preflight().orThrow()).isEmpty();
		assertThat(host.script("cat /etc/pg-ha/claim").run().orThrow()).contains("VIP 192.0.2.100/24");
	}

	@Test
	void rejectsAMismatchedPrefixLength() {
		host.script("ip addr flush dev eth0; ip addr add 192.0.2.11/16 dev eth0").run().orThrow();
		assertRefused("this host has 192.0.2.11/16 on eth0, not 192.0.2.11/24 on eth0");
		host.script("ip addr flush dev eth0; ip addr add 192.0.2.11/24 dev eth0").run().orThrow();
	}

	/**
	 * The other hosts allow only one address per peer, so they would reject this host.
	 */
	@Test
	void aHostWithADifferentSourceAddressIsRejected() {
		host.script("ip addr flush dev eth0; ip addr add 192.0.2.50/24 dev eth0; ip addr add 192.0.2.11/24 dev eth0")
			.run()
			.orThrow();
		assertRefused("this host connects to the other hosts from 192.0.2.50, but they only accept 192.0.2.11");
		host.script("ip addr flush dev eth0; ip addr add 192.0.2.11/24 dev eth0").run().orThrow();
	}

	@Test
	void rejectsAnAddressOnTheWrongInterface() {
		host.script("ip link set eth0 down; ip link set eth0 name eth7; ip link set eth7 up").run().orThrow();
		assertRefused("this host has 192.0.2.11/24 on eth7, not 192.0.2.11/24 on eth0");
		host.script("ip link set eth7 down; ip link set eth7 name eth0; ip link set eth0 up").run().orThrow();
	}

	/** This host replaces a failed one while the others keep running. */
	@Test
	void aVipOnAnotherClusterHostIsAccepted() {
		enclosure.script("ip -n pg2 addr add 192.0.2.100/24 dev eth0");
		assertThat(preflight().orThrow()).isEqualTo("claimed\n");
		enclosure.script("ip -n pg2 addr del 192.0.2.100/24 dev eth0");
	}

	/**
	 * The earliest Patroni versions that keep the leader lock during an etcd election.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "4.0.9-1", "4.1.3-1.pgdg13+1", "4.1.10-1", "5.0.0-1.pgdg13+1" })
	void fixedVersionsOfPatroniAreAccepted(String version) {
		host.script("cp /var/lib/dpkg/status /root/status; sed -i '/^Package: patroni$/,/^$/s/^Version: .*/Version: "
				+ version + "/' /var/lib/dpkg/status")
			.run()
			.orThrow();
		assertThat(preflight().orThrow()).isEqualTo("claimed\n");
		host.script("mv /root/status /var/lib/dpkg/status").run().orThrow();
	}

	@Test
	void untestedVersionsAreRejected() {
		host.script("cp /var/lib/dpkg/status /root/status; "
				+ "sed -i '/^Package: patroni$/,/^$/s/^Version: .*/Version: 4.1.2-1.pgdg13+1/' /var/lib/dpkg/status")
			.run()
			.orThrow();
		assertRefused(
				"patroni is version 4.1.2-1.pgdg13+1 here, but these files were tested with 4.0: use the package from Debian 13");
		host.script("mv /root/status /var/lib/dpkg/status").run().orThrow();
	}

	/** Stubs sysctl so that the test machine's real setting isn't changed. */
	@Test
	void strictOvercommitIsRejectedOnNewHostsAndReportedOnRunningOnes() {
		host.script("printf '#!/bin/sh\necho 2\n' >/usr/local/bin/sysctl; chmod 755 /usr/local/bin/sysctl")
			.run()
			.orThrow();
		assertRefused("vm.overcommit_memory is 2 here");
		host.script("mkdir /etc/pg-ha").run().orThrow();
		assertThat(preflight().orThrow()).contains("pg1: note: vm.overcommit_memory is 2 here");
		host.script("rm /usr/local/bin/sysctl").run().orThrow();
	}

	@Test
	void aHostWithTooLittleMemoryForPostgresqlIsRejected() throws IOException {
		place(Map.of("databaseMemoryGb", 4096, "databaseCores", 1, "walDiskGb", 1));
		assertRefused(" MB to start. The settings assume 4096 GB: enter the size");
		place(PLAN);
	}

	@Test
	void anUndersizedHostIsClaimedWithAWarning() throws IOException {
		place(Map.of("databaseMemoryGb", 1, "databaseCores", 512, "walDiskGb", 65536));
		assertThat(preflight().orThrow().lines()).hasSize(3)
			.anyMatch((line) -> line.startsWith("pg1: note: this host has ") && line.contains("assume 512: "))
			.anyMatch((line) -> line.contains("assume 65536 GB for WAL alone: "))
			.contains("claimed");
		place(PLAN);
	}

	@Test
	void waitsForAnotherAptProcess() {
		host.script("""
				cat >/usr/local/bin/apt-cache <<'END'
				#!/bin/sh
				[ ! -e /root/updated ] || exec /usr/bin/apt-cache "$@"
				END
				cat >/usr/local/bin/apt-get <<'END'
				#!/bin/sh
				[ ! -e /root/asked ] || exec touch /root/updated
				touch /root/asked
				echo "E: Could not get lock /var/lib/apt/lists/lock" >&2
				exit 100
				END
				chmod 755 /usr/local/bin/apt-*
				""").run().orThrow();
		assertThat(preflight().orThrow()).isEqualTo("claimed\n");
		host.script("rm /usr/local/bin/apt-* /root/asked /root/updated").run().orThrow();
	}

	@Test
	void reportsAllProblemsTogetherAndChangesNothing() {
		prepare(host, "mkdir -p /var/lib/etcd/main/member /var/lib/postgresql/17/patroni; "
				+ "touch /var/lib/postgresql/17/patroni/PG_VERSION; listen 8008");
		String before = listing();
		assertRefused("/var/lib/etcd/main contains data from an earlier cluster",
				"/var/lib/postgresql/17/patroni contains data from an earlier cluster", "port 8008 is used by python3");
		assertThat(listing()).isEqualTo(before);
		prepare(host, "rm -r /var/lib/etcd/main");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					debian; start                           | would disable PostgreSQL 17/main    | another host
					debian -d /srv/data -p 5440; start      | pg_dropcluster --stop 17 main       | another host
					debian -d /srv/data --start-conf manual | would disable PostgreSQL 17/main    | another host
					create /srv/data; run /srv/data 5432    | another server listens on port 5432 | another host
					create /srv/data; run /srv/data 5440    | another server listens on port 5440 | another host
					create /srv/data; mkdir /var/lib/postgresql/17; ln -s /srv/data /var/lib/postgresql/17/main | 17/main contains data | another host
					create /var/lib/postgresql/17/patroni   | contains data from an earlier cluster | another host
					rm /etc/os-release; echo PRETTY_NAME=Arch >/etc/os-release | for Debian 13, but this host runs Arch | regenerate the files
					listen 8008                             | port 8008 is used by python3        | stop that program
					mkdir -p /var/lib/postgresql/17/patroni/lost+found | is the top folder of a disk | mount that disk at /var/lib/postgresql instead
					account 1500                            | an ordinary account here (UID 1500) | set RemoveIPC=no
					echo /dev/sdb /var/lib/postgresql ext4 defaults >/etc/fstab; stub mountpoint false | in /etc/fstab but isn't mounted | run mount /var/lib/postgresql
					stub openssl 'echo notBefore=Jan  2 03:04:05 2999 GMT' | only valid from 2999-01-02 03:04 | correct the clock
					ip addr add 192.0.2.50/32 dev lo; ip route add 192.0.2.12 dev eth0 src 192.0.2.50 | from 192.0.2.50, but they only accept | route the cluster's subnet
					: a stranger has the VIP                | 192.0.2.100 is already used by the machine with the MAC address | enter a free address
					stub systemctl '[ $1 = show ] && echo 30s' | systemd is using the watchdog (30s) | Remove RuntimeWatchdogSec
					lock                                    | apt-get update failed (E: Could not get lock) | run it
					""")
	void bothInstallersRefuseABadHost(String flaw, String cause, String nextStep) throws IOException {
		ClusterPlan plan = cause.contains("watchdog") ? Persona.MONITORING.plan(Map.of("watchdog", "device"), HARDWARE)
				: PLAN;
		place(plan);
		// With all of its files, only a check can stop the small zip's script.
		Matcher files = Pattern.compile("(?m)\"[$]1\" .* (/\\S+)$").matcher(smallZip(plan));
		String placeholders = files.results()
			.map((file) -> "install -D /dev/null /root/pg1" + file.group(1))
			.collect(Collectors.joining("\n"));
		prepare(host, flaw + "\n" + placeholders
				+ "\nfor file in /root/pg1/etc/pg-ha/tls/*; do echo -----BEGIN CERTIFICATE----- >$file; done");
		if (flaw.contains("stranger")) {
			network.plug("stranger", "192.0.2.100/24");
		}
		String before = listing();
		Output full = host.script("PATH=/root/bin:$PATH sh /root/preflight.sh -").within(60).run();
		Output small = install(host, plan);
		if (flaw.contains("stranger")) {
			network.unplug("stranger");
		}
		place(PLAN);
		// The last two flaws can cause these complaints too.
		List<String> complaints = full.text()
			.lines()
			.filter((line) -> !line.matches(".*(/dev/watchdog|apt cannot find).*"))
			.toList();
		assertThat(complaints).singleElement().asString().contains(cause, nextStep);
		assertThat(small.text()).contains(complaints.get(0).replaceFirst(".*clock says .* UTC", ""),
				"nothing was changed");
		assertThat(List.of(full, small)).allMatch(Output::failed);
		assertThat(listing()).isEqualTo(before);
	}

	/** The same request can give another design than it gave with an earlier release. */
	@ParameterizedTest
	@CsvSource({ "simple, full", "full, simple" })
	void bothInstallersRefuseAnotherLayoutOnARunningHost(String running, String wanted) throws IOException {
		Map<String, ClusterPlan> plans = Map.of("simple", PLAN, "full", Persona.BRANCH_OFFICE.plan(HARDWARE));
		place(plans.get(running));
		preflight().orThrow();
		prepare(host,
				"stub systemctl 'echo active'; for service in etcd patroni keepalived "
						+ (running.equals("full") ? "haproxy" : "")
						+ "; do install -D /dev/null /etc/systemd/system/$service.service.d/pg-ha.conf; done");
		install(host, plans.get(running));
		Output same = host.script("PATH=/root/bin:$PATH sh /root/install.sh files").within(60).run();
		place(plans.get(wanted));
		String before = listing();

		Output ansible = host.script("PATH=/root/bin:$PATH sh /root/preflight.sh -").within(60).run();
		List<Output> script = new ArrayList<>(List.of(install(host, plans.get(wanted))));
		for (String verb : List.of("files", "check", "apply /etc/keepalived/keepalived.conf")) {
			script.add(host.script("PATH=/root/bin:$PATH sh /root/install.sh " + verb).within(60).run());
		}
		place(PLAN);

		assertThat(ansible.failed()).isTrue();
		assertThat(ansible.text()).contains("this host runs cluster main, " + running + " design");
		assertThat(script).allMatch((output) -> output.failed() && output.text().contains("for another layout"));
		assertThat(same.text()).doesNotContain("another layout");
		assertThat(listing()).isEqualTo(before);
	}

	@Test
	void anOrdinaryAccountPassesIfItsSharedMemoryStays() {
		prepare(host, "account 1500; mkdir /etc/systemd/logind.conf.d; "
				+ "printf '[Login]\nRemoveIPC = no\n' >/etc/systemd/logind.conf.d/own.conf");
		assertThat(host.script("PATH=/root/bin:$PATH sh /root/preflight.sh -").run().orThrow()).isEqualTo("claimed\n");
	}

	@Test
	void aCompanysExporterCanStay() throws IOException {
		place(Persona.MONITORING.plan(Map.of("monitoring", "prometheus"), HARDWARE));
		prepare(host, "listen 9100");
		Output output = preflight();
		place(PLAN);
		assertThat(output.text()).contains("port 9100 is used by python3", "monitoring: none");
	}

	@Test
	void bothInstallersNoticeThatEtcdLacksItsDisk() throws IOException {
		ClusterPlan plan = Persona.MONITORING.plan(Map.of("storage", "san", "hosts", "three"), HARDWARE);
		place(plan);
		List<String> without = List.of(install(host, plan).text(), preflight().text());
		enclosure.script("mount -t tmpfs ssd \"$1/var/lib/etcd\"", host.folder().toString());
		List<String> with = List.of(install(host, plan).text(), preflight().text());
		enclosure.script("umount \"$1/var/lib/etcd\"", host.folder().toString());
		place(PLAN);
		assertThat(without).allMatch((said) -> said.contains("mount its SSD at /var/lib/etcd"));
		assertThat(with).noneMatch((said) -> said.contains("/var/lib/etcd"));
	}

	@Test
	void aWitnessCanRunBesideAServer() throws IOException {
		ClusterPlan plan = Persona.OFFICE.plan();
		network.plug("witness1", plan.hosts().get(2).address() + "/24");
		Root witness = enclosure.root("witness1", Image.tools(plan.shape().platform()));
		Files.write(witness.file("/root/preflight.sh"),
				Components.bundle(plan, Map.of()).file("hosts/witness1/preflight.sh").bytes());
		prepare(witness, "debian; start");
		assertThat(witness.script("sh /root/preflight.sh -").within(60).run().orThrow()).isEqualTo("claimed\n");
		assertThat(install(witness, plan).text().lines()).singleElement().asString().contains("is missing");
		prepare(witness, "pg_ctlcluster 17 main stop");
		network.unplug("witness1");
	}

	@Test
	void aWitnessBecomesADatabaseHostOnceItsServerIsRetired() {
		prepare(host, "mkdir /etc/pg-ha; debian; start");
		assertThat(preflight().text()).contains("would disable PostgreSQL 17/main", "start.conf");
		prepare(host, "pg_ctlcluster 17 main stop");
		assertThat(preflight().text()).contains("would disable PostgreSQL 17/main");
		prepare(host, "echo manual >/etc/postgresql/17/main/start.conf");
		assertThat(preflight().orThrow()).isEmpty();
	}

	/** Earlier releases stopped the package's cluster, and left it in place. */
	@Test
	void anInstalledHostPassesUnlessAnotherServerHasItsPort() {
		prepare(host, "mkdir /etc/pg-ha; mask; debian; start");
		assertThat(preflight().text()).contains("another server listens on port 5432");
		prepare(host, "pg_ctlcluster 17 main stop; data=/var/lib/postgresql/17/patroni; create $data; run $data 5432");
		assertThat(preflight().orThrow()).isEmpty();
	}

	private static void prepare(Root root, String commands) {
		root.script(SERVERS + commands).within(180).run().orThrow();
	}

	private static String smallZip(ClusterPlan plan) {
		ClusterPlan small = Components.plan(plan.advice(), plan.shape().with(BundleKind.CONFIGS), plan.inventory());
		return Components.bundle(small, Map.of()).file("install.sh").text();
	}

	private static Output install(Root root, ClusterPlan plan) throws IOException {
		Files.writeString(root.file("/root/install.sh"), smallZip(plan));
		return root.script("PATH=/root/bin:$PATH sh /root/install.sh").within(60).run();
	}

	private static void assertRefused(String... complaints) {
		Output output = preflight();
		assertThat(output.failed()).as(output.text()).isTrue();
		assertThat(output.text()).contains(complaints);
		assertThat(output.text().lines()).hasSize(complaints.length).allMatch((line) -> line.startsWith("pg1: "));
		assertThat(host.file("/etc/pg-ha")).doesNotExist();
	}

	private static void place(Map<String, ?> inventory) throws IOException {
		place(Persona.MONITORING.plan(inventory));
	}

	private static void place(ClusterPlan plan) throws IOException {
		Files.write(host.file("/root/preflight.sh"),
				Components.bundle(plan, Map.of()).file("hosts/pg1/preflight.sh").bytes());
	}

	private static Output preflight() {
		return host.script("sh /root/preflight.sh -").within(60).run();
	}

	private static String listing() {
		// A running server changes the files in its data directory.
		return host.script(
				"find /etc /var/lib /var/lib/postgresql /usr/local -xdev -path '/var/lib/postgresql/17/main/*' -prune "
						+ "-o -printf '%p %m %u %s %T@\\n' | sort")
			.run()
			.orThrow();
	}

}
