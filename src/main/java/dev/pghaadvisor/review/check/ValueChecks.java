package dev.pghaadvisor.review.check;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.EtcdFile;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.path.Link;
import dev.pghaadvisor.review.path.Link.Program;

/**
 * Finds values that a program refuses. It doesn't replace the programs' own validators.
 */
final class ValueChecks {

	/** Patroni ignores lower values (config.py, CMDLINE_OPTIONS). */
	private static final Map<String, Integer> MINIMUMS = new TreeMap<>(Map.of("max_connections", 25, "max_wal_senders",
			3, "max_replication_slots", 4, "max_worker_processes", 2, "max_locks_per_transaction", 32));

	static final List<ConfigCheck> ALL = List.of(new ConfigCheck("config-rejected", Severity.OUTAGE, Impact.DOUBT,
			Remedy.RESTART, ConfigCheck.PATRONI + "docs/patroni_configuration.rst", ValueChecks::rejected));

	private ValueChecks() {
	}

	private static void rejected(Setup setup, Verdict verdict) {
		verdict.given(setup.shared().whole(), Need.SHOW_CONFIG);
		setup.companions()
			.oddSpaces()
			.forEach((line) -> verdict.found(line, "# Replace the no-break spaces:\nsed -i 's/\\xc2\\xa0/ /g' <file>"));
		verdict.follow((link) -> corrected(setup, link));
		setup.companions()
			.unfinished()
			.stream()
			.filter((line) -> !setup.versions().isBefore("haproxy", 2, 3))
			.forEach((line) -> verdict.found(line,
					"# HAProxy refuses a file without a final line break:\necho >><file>"));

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

	private static String corrected(Setup setup, Link link) {
		String line = link.caller().shown();
		String corrected = switch (link.why()) {
			case "mask" -> line.replaceFirst("(\\s[\\d.]{7,})(?=\\s)", "$1/32")
				.replaceFirst("(\\s\\w*:\\w*:[\\w:]*)(?=\\s)", "$1/128");
			case "listen-url" -> line.replaceAll("://(?!localhost)[a-zA-Z][\\w.-]*", "://<this host's IP address>");
			case "timers" -> setup.etcd()
				.stream()
				.filter((file) -> file.settings().line().file().equals(link.caller().file()))
				.findFirst()
				.map(ValueChecks::timers)
				.orElse("");
			default -> (link.program() == Program.POSTGRESQL)
					? Pattern.compile("(?i)(?<=\\d) ?([kmgt])i?b?\\b")
						.matcher(line)
						.replaceFirst((unit) -> line.matches(".*(mem|buffers|size).*")
								? unit.group(1).toUpperCase(Locale.ROOT).replace('K', 'k') + "B" : unit.group())
					: line.replaceFirst("on-marked-down \\S+", "on-marked-down shutdown-sessions");
		};
		return (corrected.equals(line) || line.contains("…")) ? "" : corrected;
	}

	/** Keeps the election timeout if it can, because that decides the outage. */
	private static String timers(EtcdFile file) {
		long election = Math.max(1000, Math.min(50_000, file.at("election-timeout").number(1000)));
		return EtcdChecks.write(file, "heartbeat-interval", String.valueOf(election / 10)) + "\n"
				+ EtcdChecks.write(file, "election-timeout", String.valueOf(election));
	}

}
