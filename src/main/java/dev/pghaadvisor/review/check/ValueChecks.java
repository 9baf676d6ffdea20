package dev.pghaadvisor.review.check;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.EtcdFile;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;

/**
 * Finds values that a program refuses. It doesn't replace the programs' own validators.
 */
final class ValueChecks {

	/** Patroni ignores lower values (config.py, CMDLINE_OPTIONS). */
	private static final Map<String, Integer> MINIMUMS = new TreeMap<>(Map.of("max_connections", 25, "max_wal_senders",
			3, "max_replication_slots", 4, "max_worker_processes", 2, "max_locks_per_transaction", 32));

	/** etcd's limit for the election timeout, in milliseconds. */
	private static final int LONGEST_ELECTION = 50_000;

	static final List<ConfigCheck> ALL = List.of(new ConfigCheck("config-rejected", Severity.OUTAGE, Impact.DOUBT,
			Remedy.RESTART, ConfigCheck.PATRONI + "docs/patroni_configuration.rst", ValueChecks::rejected));

	private ValueChecks() {
	}

	private static void rejected(Setup setup, Verdict verdict) {
		verdict.given(setup.shared().whole(), Need.SHOW_CONFIG);
		setup.companions()
			.oddSpaces()
			.forEach((line) -> verdict.found(line, "# Replace the no-break spaces:\nsed -i 's/\\xc2\\xa0/ /g' <file>"));
		setup.haproxy()
			.stream()
			.filter((file) -> !file.fragment())
			.flatMap((file) -> file.dangling().stream())
			.forEach((line) -> verdict.found(line,
					"# Add the section that this line names, then run:\nhaproxy -c -f <file>"));
		setup.companions()
			.unfinished()
			.stream()
			.filter((line) -> !setup.versions().isBefore("haproxy", 2, 3))
			.forEach((line) -> verdict.found(line,
					"# HAProxy refuses a file without a final line break:\necho >><file>"));
		setup.etcd().forEach((file) -> etcd(file, verdict));
		setup.patroni()
			.stream()
			.flatMap((file) -> file.container().stream())
			.map((service) -> service.definition().at("container_name"))
			.filter((name) -> !Address.isPlaceholder(name.text()) && !name.text().matches("/?[\\w.-]*"))
			.forEach((name) -> verdict.found(name.line().keyOnly(), "container_name: <only letters, digits and _.->"));
		MINIMUMS.forEach((name, least) -> {
			Entry value = setup.shared().at("postgresql/parameters/" + name);
			if (value.number(least) < least) {
				verdict.found(Severity.HYGIENE, value.line(),
						"patronictl edit-config -p '" + name + "=<at least " + least + ">'");
			}
		});
		Entry level = setup.shared().at("postgresql/parameters/wal_level");
		if (level.word().equals("minimal")) {
			verdict.found(Severity.HYGIENE, level.line(), "patronictl edit-config -p wal_level=replica");
		}
		boolean peerPort = setup.etcd()
			.stream()
			.noneMatch((file) -> file.at("listen-client-urls").text().contains(":2380"));
		for (PatroniFile file : setup.patroni()) {
			Entry endpoints = file.etcdEndpoints();
			List<Address> all = endpoints.addresses();
			if ((all.size() > 1 && endpoints != file.etcd().at("hosts"))
					|| (peerPort && !all.isEmpty() && all.stream().allMatch((one) -> one.port().equals("2380")))) {
				verdict.found(endpoints.line(), "hosts: <first member>:2379,<second member>:2379,<third member>:2379");
			}
		}
	}

	private static void etcd(EtcdFile file, Verdict verdict) {
		Entry election = file.at("election-timeout");
		Entry heartbeat = file.at("heartbeat-interval");
		boolean known = Stream.of(election, heartbeat)
			.allMatch((timer) -> timer.isSet() ? timer.number(-1) >= 0 : file.isWhole());
		if (known && (election.number(1000) < 5 * heartbeat.number(100) || election.number(0) > LONGEST_ELECTION)) {
			verdict.found(election.or(heartbeat).line(),
					"election-timeout: <at least 5 times heartbeat-interval, and at most 50000>");
		}
	}

}
