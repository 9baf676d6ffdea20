package dev.pghaadvisor.review.check;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.EtcdFile;
import dev.pghaadvisor.review.config.HbaLine;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.Shared;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.YamlKeys;
import dev.pghaadvisor.review.path.Link;
import dev.pghaadvisor.review.path.Link.Program;

/** Finds settings that a program rejects or doesn't read. */
final class SettingChecks {

	private static final String PARAMETERS = "postgresql/parameters/";

	/**
	 * The defaults of the settings that only count in the DCS (config.py,
	 * CMDLINE_OPTIONS).
	 */
	private static final Map<String, String> DEFAULTS = defaults();

	/** The defaults of parameters that Patroni leaves to PostgreSQL. */
	private static final Map<String, String> POSTGRESQL_DEFAULTS = Map.of(PARAMETERS + "synchronous_commit", "on",
			PARAMETERS + "max_slot_wal_keep_size", "-1");

	/** Patroni ignores lower values. */
	private static final Map<String, Integer> MINIMUMS = new TreeMap<>(Map.of("max_connections", 25, "max_wal_senders",
			3, "max_replication_slots", 4, "max_worker_processes", 2, "max_locks_per_transaction", 32));

	private static final Map<String, String> SYNONYMS = Map.of("on", "1", "true", "1", "yes", "1", "off", "0", "false",
			"0", "no", "0", "hot_standby", "replica");

	static final Map<String, BiConsumer<Setup, Verdict>> ALL = Map.of("yaml-invalid", SettingChecks::invalid,
			"setting-misplaced", SettingChecks::misplaced, "setting-ignored-locally", SettingChecks::ignoredLocally,
			"bootstrap-differs-from-live", SettingChecks::differsFromLive, "config-rejected", SettingChecks::rejected);

	private SettingChecks() {
	}

	private static void invalid(Setup setup, Verdict verdict) {
		// A paste can have been damaged on its way here.
		long files = setup.broken().stream().filter(Line::isFromFile).count();
		Impact impact = (files > 1 && Math.max(setup.size() - files, setup.patroni().size()) < 2) ? Impact.NO_WRITES
				: Impact.DOUBT;
		setup.broken()
			.forEach((line) -> verdict.found(impact, line, line.text().contains(" …") ? "<setting>: <value>" : ""));
		verdict.given(!setup.patroni().isEmpty() || setup.shared().live(), Need.PATRONI);
		Stream.concat(Stream.of(setup.shared().root()), setup.patroni().stream().map(PatroniFile::root))
			.map((root) -> root.at("postgresql/parameters"))
			.filter((parameters) -> parameters.isSet() && parameters.map().isEmpty())
			.forEach((parameters) -> verdict.found(parameters.line().keyOnly(),
					Level.PARAMETERS.write("<setting>: <value>")));
	}

	private static void misplaced(Setup setup, Verdict verdict) {
		verdict.given(!setup.patroni().isEmpty() || setup.shared().live(), Need.PATRONI);
		if (setup.shared().live()) {
			misplacedInShared(setup.shared().root(), inEffect(setup, setup.filesOrNone().get(0)), verdict);
		}
		for (PatroniFile file : setup.patroni()) {
			Entry rules = file.at("pg_hba").or(file.at("bootstrap/dcs/pg_hba"));
			if (rules.isSet() && file.isWhole() && !HbaLine.source(setup, file).isSet()) {
				Absence.AVAILABILITY.report(verdict, rules.line().keyOnly(), Level.POSTGRESQL.write("pg_hba: …"));
			}
			BiPredicate<String, Entry> works = inEffect(setup, file);
			misplacedInShared(file.at("bootstrap/dcs"), works, verdict);
			misplacedIn(file.root(), Level.TOP, works, verdict);
			misplacedIn(file.at("bootstrap"), Level.BOOTSTRAP, works, verdict);
			misplacedIn(file.at("tags"), Level.TAGS, works, verdict);
			misplacedIn(file.at("restapi"), Level.RESTAPI, works, verdict);
			misplacedIn(file.at("watchdog"), Level.WATCHDOG, works, verdict);
			misplacedInPostgresql(file.root(), works, verdict);
			file.at("postgresql/authentication")
				.map()
				.values()
				.forEach((login) -> misplacedIn(login, Level.LOGIN, (key, entry) -> false, verdict));
		}
	}

	/** Tests whether the wanted value also is at the right level, or is the default. */
	private static BiPredicate<String, Entry> inEffect(Setup setup, PatroniFile file) {
		return (key, wanted) -> switch (Level.of(key).orElse(Level.WATCHDOG)) {
			case SHARED -> !differs(key, wanted, setup.shared().at(key));
			case POSTGRESQL -> key.equals("pg_hba") ? HbaLine.source(setup, file).isSet()
					: !key.equals("parameters") && !differs("postgresql/" + key, wanted,
							key.matches("listen|connect_address|authentication|data_dir") ? file.at("postgresql/" + key)
									: setup.managed(file, key));
			case PARAMETERS -> !differs(PARAMETERS + key, wanted, setup.postgresql(file, "parameters/" + key));
			case TOP -> file.at(key).isSet();
			case TAGS -> file.at("tags/" + key).isSet();
			default -> false;
		};
	}

	private static void misplacedInShared(Entry root, BiPredicate<String, Entry> works, Verdict verdict) {
		misplacedIn(root, Level.SHARED, works, verdict);
		misplacedInPostgresql(root, works, verdict);
	}

	private static void misplacedInPostgresql(Entry root, BiPredicate<String, Entry> works, Verdict verdict) {
		misplacedIn(root.at("postgresql"), Level.POSTGRESQL, works, verdict);
		misplacedIn(root.at("postgresql/parameters"), Level.PARAMETERS, works, verdict);
	}

	private static void misplacedIn(Entry section, Level level, BiPredicate<String, Entry> works, Verdict verdict) {
		section.map().forEach((key, entry) -> {
			// Shifted indentation can move the parameters into the login before them.
			Optional<Level> right = Level.of(key).filter((other) -> level != Level.LOGIN || key.equals("parameters"));
			// Maps can be methods for creating a replica, and tags can be the user's own.
			boolean own = right.filter((other) -> other != Level.PARAMETERS).isEmpty() && level != Level.TOP
					&& level != Level.SHARED && !entry.map().isEmpty()
					&& level.meant(key).filter("parameters"::equals).isEmpty();
			boolean ignoredLocally = level == Level.TOP && right.equals(Optional.of(Level.SHARED));
			if (level.reads(key) || own || ignoredLocally || (level == Level.TAGS && right.isPresent())
					|| key.equals("name")) {
				return;
			}
			String meant = right.isPresent() ? key : level.meant(key).orElse("");
			if (!meant.isEmpty()) {
				String corrected = meant.equals("users")
						? "# Patroni 4 creates no users. Create them in a script:\nbootstrap:\n  post_bootstrap: <script>"
						: right.orElse(level).write(meant + ": " + (right.isPresent() ? value(entry) : "…"));
				(works.test(meant, entry) ? Absence.LITTLE : Absence.of(meant, entry)).report(verdict,
						right.isPresent() ? plain(entry) : entry.line().keyOnly(), corrected);
			}
		});
	}

	/** Only numbers, sizes and switches are repeated, because text could be a secret. */
	private static String value(Entry entry) {
		return (entry.isOn() || entry.isOff()
				|| entry.text().matches("-?\\d{1,12}(\\.\\d{1,3})? ?[a-zA-Z]{0,3}|logical|replica|quorum"))
						? entry.text() : "…";
	}

	private static Line plain(Entry entry) {
		return value(entry).equals("…") ? entry.line().keyOnly() : entry.line();
	}

	private static void ignoredLocally(Setup setup, Verdict verdict) {
		for (PatroniFile file : verdict.given(setup.patroni(), Need.PATRONI)) {
			Stream
				.concat(YamlKeys.SHARED.keys().stream(),
						DEFAULTS.keySet().stream().filter((path) -> !path.endsWith("use_pg_rewind")))
				.distinct()
				.sorted()
				.filter((path) -> file.at(path).isSet() && differs(path, file.at(path), setup.shared().at(path)))
				.forEach((path) -> Absence.of(path, file.at(path))
					.report(verdict, plain(file.at(path)), command(path, file.at(path))));
		}
	}

	private static void differsFromLive(Setup setup, Verdict verdict) {
		Shared live = setup.shared();
		List<Entry> files = setup.patroni()
			.stream()
			.map((file) -> file.at("bootstrap/dcs"))
			.filter(Entry::isSet)
			.toList();
		if (!verdict.given(live.live() && !setup.patroni().isEmpty(), Need.BOTH_CONFIGS)) {
			return;
		}
		for (Entry dcs : files) {
			for (String prefix : List.of("", "postgresql/", PARAMETERS)) {
				(prefix.isEmpty() ? dcs : dcs.at(prefix)).map().forEach((key, entry) -> {
					String path = prefix + key;
					boolean known = live.at(path).isSet() || (live.whole() && DEFAULTS.containsKey(path));
					if (known && !entry.text().isEmpty() && key.matches("[a-z_.]{1,60}")
							&& differs(path, entry, live.at(path))) {
						// A value that was changed on purpose costs nothing, but one that
						// never arrived does.
						((live.at(path).isSet() && !path.equals("synchronous_mode")) ? Absence.LITTLE
								: Absence.of(path, entry))
							.report(verdict, plain(entry), command(path, entry));
					}
				});
			}
		}
	}

	private static String command(String path, Entry entry) {
		return "patronictl edit-config -s '" + path.replace('/', '.') + "=" + value(entry) + "'";
	}

	private static boolean differs(String path, Entry wanted, Entry shared) {
		if (wanted.text().isEmpty()) {
			return !shared.isSet();
		}
		String one = normal(wanted.word());
		String other = normal(shared.isSet() ? shared.word()
				: DEFAULTS.getOrDefault(path, POSTGRESQL_DEFAULTS.getOrDefault(path, "")));
		// 1GB and 1024MB are the same.
		boolean otherUnit = one.matches("\\d+[a-z]*") && other.matches("\\d+[a-z]*")
				&& !one.replaceAll("\\d", "").equals(other.replaceAll("\\d", ""));
		return !one.equals(other) && !otherUnit;
	}

	private static String normal(String word) {
		return SYNONYMS.getOrDefault(word, word);
	}

	private static Map<String, String> defaults() {
		Map<String, String> all = new HashMap<>();
		Stream.of("ttl=30 loop_wait=10 retry_timeout=10 maximum_lag_on_failover=1048576 primary_start_timeout=300",
				"master_start_timeout=300 synchronous_mode=0 synchronous_mode_strict=0 synchronous_node_count=1 failsafe_mode=0",
				"pause=0 check_timeline=0 postgresql/use_slots=1 postgresql/use_pg_rewind=0",
				"/max_connections=100 /max_wal_senders=10 /max_replication_slots=10 /max_worker_processes=8",
				"/max_locks_per_transaction=64 /max_prepared_transactions=0 /wal_keep_size=128mb /wal_keep_segments=8",
				"/wal_level=replica /wal_log_hints=1 /hot_standby=1 /track_commit_timestamp=0")
			.flatMap((line) -> Stream.of(line.split(" ")))
			.map((pair) -> pair.replaceFirst("^/", PARAMETERS).split("="))
			.forEach((pair) -> all.put(pair[0], pair[1]));
		return all;
	}

	private static void rejected(Setup setup, Verdict verdict) {
		verdict.given(setup.shared().whole(), Need.SHOW_CONFIG);
		setup.companions().damaged().forEach(verdict::found);
		verdict.follow((link) -> corrected(setup, link));
		setup.containers()
			.stream()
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
		// With etcd's own files, the link shows a wrong port.
		boolean peerPort = setup.etcd().stream().noneMatch((file) -> file.at("listen-client-urls").isSet());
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
			case "no-unit" -> line.replaceAll("((?:inter|connect|check) +\\d\\d?)(?= |$)", "$1s");
			case "listen-url" -> line.replaceAll("://(?!localhost)[a-zA-Z][\\w.-]*", "://<this host's IP address>");
			case "timers" -> setup.etcd()
				.stream()
				.filter((file) -> file.settings().line().file().equals(link.caller().file()))
				.findFirst()
				.map(SettingChecks::timers)
				.orElse("");
			default -> (link.program() == Program.POSTGRESQL)
					? Pattern.compile("(?i)(?<=\\d) ?([kmgt])i?b?\\b")
						.matcher(line)
						.replaceFirst((unit) -> line.matches(".*(mem|buffers|size).*")
								? unit.group(1).toUpperCase(Locale.ROOT).replace('K', 'k') + "B" : unit.group())
					: line.replaceFirst("on-marked-down \\S+", "on-marked-down shutdown-sessions");
		};
		return ((corrected.equals(line) && !link.why().equals("comment")) || line.contains("…")) ? "" : corrected;
	}

	/** Keeps the election timeout if it can, because that decides the outage. */
	private static String timers(EtcdFile file) {
		long election = Math.clamp(file.at("election-timeout").number(1000), 1000, 50_000);
		return EtcdChecks.write(file, "heartbeat-interval", String.valueOf(election / 10)) + "\n"
				+ EtcdChecks.write(file, "election-timeout", String.valueOf(election));
	}

}
