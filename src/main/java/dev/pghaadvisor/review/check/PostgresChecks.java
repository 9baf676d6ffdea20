package dev.pghaadvisor.review.check;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.HbaLine;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Line;

/** Checks PostgreSQL's access rules and WAL settings. */
final class PostgresChecks {

	private static final String MANUAL = "https://www.postgresql.org/docs/17/";

	private static final Pattern DOES_NOTHING = Pattern.compile("(?:(?:/usr)?/bin/)?(?:true|:|cd \\S+|exit 0);?");

	private static final Pattern COPIES = Pattern.compile("(?:^|&& |; )(?:(?:/usr)?/bin/)?cp ");

	private static final Pattern KEEPS = Pattern
		.compile("! -[fe] |-[fe] \\S{1,300} (?:\\] )?[|][|]|cp -[a-z]{0,5}[ni]|no-clobber");

	static final List<ConfigCheck> ALL = List.of(
			new ConfigCheck("archive-unsafe", Severity.DATA_LOSS, Remedy.IN_PLACE, MANUAL + "continuous-archiving.html",
					PostgresChecks::archive),
			new ConfigCheck("hba-replication-missing", Severity.OUTAGE, Remedy.ACCESS_RULES,
					MANUAL + "auth-pg-hba-conf.html", PostgresChecks::replication),
			new ConfigCheck("slot-wal-unlimited", Severity.OUTAGE, Remedy.SHARED,
					MANUAL + "runtime-config-replication.html", PostgresChecks::slots),
			new ConfigCheck("hba-trust-remote", Severity.SECURITY, Remedy.ACCESS_RULES, MANUAL + "auth-trust.html",
					PostgresChecks::trust),
			new ConfigCheck("hba-open-to-all", Severity.SECURITY, Remedy.ACCESS_RULES, MANUAL + "auth-pg-hba-conf.html",
					PostgresChecks::open));

	private PostgresChecks() {
	}

	private static void archive(Setup setup, Verdict verdict) {
		String corrected = Level.PARAMETERS.write("archive_command: pgbackrest --stanza=<cluster> archive-push %p");
		for (PatroniFile file : setup.filesOrNone()) {
			Entry mode = setup.postgresql(file, "parameters/archive_mode");
			Entry command = setup.postgresql(file, "parameters/archive_command");
			verdict.given(mode.isSet() || setup.shared().whole(), Need.SHOW_CONFIG);
			if (!(mode.isOn() || mode.word().equals("always"))
					|| setup.postgresql(file, "parameters/archive_library").isSet()
					|| !verdict.given(command.isPresent(), Need.POSTGRESQL_CONF)) {
				continue;
			}
			if (command.word().isEmpty()) {
				verdict.found(Severity.OUTAGE, command.line(), corrected);
			}
			else if (DOES_NOTHING.matcher(command.word()).matches()
					|| (COPIES.matcher(command.word()).find() && !KEEPS.matcher(command.word()).find())) {
				verdict.found(command.line(), corrected);
			}
		}
	}

	private static void replication(Setup setup, Verdict verdict) {
		if (setup.isDemo()) {
			return;
		}
		List<Address> members = setup.members()
			.stream()
			.map(Setup.Peer::address)
			.filter((address) -> !address.isLoopback())
			.toList();
		for (PatroniFile file : withRules(setup, verdict)) {
			Entry source = HbaLine.source(setup, file);
			boolean whole = (source == setup.shared().at("postgresql/pg_hba")) ? setup.shared().whole()
					: !file.fragment();
			String user = file.at("postgresql/authentication/replication/username")
				.or(file.at("postgresql/replication/username"))
				.text();
			List<HbaLine> rules = HbaLine.of(setup, file)
				.stream()
				.filter((rule) -> rule.isForReplication(user))
				.toList();
			// The file can have been edited since the bootstrap, and a streaming replica
			// suggests that it was.
			boolean outdated = source == file.at("bootstrap/pg_hba") && setup.list()
				.stream()
				.flatMap((list) -> list.rows().stream())
				.anyMatch((row) -> row.state().equals("streaming"));
			verdict.given(members.size() > 1 || rules.stream().anyMatch((rule) -> rule.prefix() < 32), Need.LIST);
			for (Address member : members.isEmpty() ? List.of(Address.of("")) : members) {
				Optional<HbaLine> first = rules.stream()
					.filter((rule) -> rule.covers(member).orElse(true))
					.filter((rule) -> !(rule.rejects() && rule.type().equals("hostnossl")))
					.findFirst();
				if (verdict.given(first.isEmpty() || first.get().covers(member).isPresent(), Need.ADDRESSES)
						&& first.map(HbaLine::rejects).orElse(true) && verdict.given(whole && !outdated, Need.HBA)) {
					verdict.found(first.map(HbaLine::line).orElse(source.line()),
							"# Add after the replication rules that work, but before any reject rule:\n"
									+ replicationRules(members, HbaLine.of(setup, file)));
				}
			}
		}
	}

	private static String replicationRules(List<Address> members, List<HbaLine> rules) {
		// The method md5 accepts both kinds of hash.
		String method = rules.stream().anyMatch((rule) -> rule.method().equals("md5")) ? "md5" : "scram-sha-256";
		List<String> addresses = (members.size() > 1 && members.stream().allMatch(Address::isIp))
				? members.stream().map(Address::host).toList() : List.of("<each member>");
		return addresses.stream()
			.map((address) -> "- host replication <user> " + address + "/32 " + method)
			.collect(Collectors.joining("\n"));
	}

	/** One file for each distinct list of rules. */
	private static List<PatroniFile> withRules(Setup setup, Verdict verdict) {
		Set<Line> seen = new HashSet<>();
		return setup.filesOrNone()
			.stream()
			.filter((file) -> verdict.given(HbaLine.source(setup, file).isSet(), Need.HBA)
					&& seen.add(HbaLine.source(setup, file).line()))
			.toList();
	}

	private static void slots(Setup setup, Verdict verdict) {
		if (setup.versions().isBefore("postgresql", 13) || setup.shared().at("postgresql/use_slots").isOff()) {
			return;
		}
		for (PatroniFile file : setup.filesOrNone()) {
			Entry limit = setup.postgresql(file, "parameters/max_slot_wal_keep_size");
			if (limit.isSet() ? limit.number(0) == -1
					: verdict.given(setup.shared().whole(), Need.SHOW_CONFIG)
							&& verdict.given(file.isWhole(), Need.WHOLE_PATRONI)
							&& verdict.given(!setup.postgresql(file, "custom_conf").isSet(), Need.POSTGRESQL_CONF)) {
				verdict.found(limit.or(setup.shared().at("postgresql/parameters")).or(setup.shared().root()).line(),
						Level.PARAMETERS.write("max_slot_wal_keep_size: <half of the WAL disk, such as 25GB>"));
			}
		}
	}

	private static void trust(Setup setup, Verdict verdict) {
		for (PatroniFile file : withRules(setup, verdict)) {
			// The first matching rule wins, so an earlier rule for every address hides
			// later ones.
			Set<String> hidden = new HashSet<>();
			for (HbaLine rule : HbaLine.of(setup, file)) {
				String family = rule.address().host().contains(":") ? "6" : "4";
				String databases = String.join(",", rule.databases());
				String users = String.join(",", rule.users());
				boolean reachable = Stream
					.of(databases + " " + users, databases + " all", databases.contains("replication") ? "" : "all all")
					.noneMatch((key) -> hidden.contains(family + key));
				if (reachable && rule.method().equals("trust") && !rule.isLoopback()
						&& !file.listensOnLoopback("postgresql")) {
					verdict.found(rule.line(),
							rule.line().shown().replaceAll("(?<=\\s)trust(?=\\s*(?:$|[\"',\\]]))", "scram-sha-256"));
				}
				if (rule.prefix() == 0 && rule.type().equals("host")) {
					hidden.add(family + databases + " " + users);
				}
			}
		}
	}

	private static void open(Setup setup, Verdict verdict) {
		withRules(setup, verdict).stream()
			.filter((file) -> !file.listensOnLoopback("postgresql"))
			.flatMap((file) -> HbaLine.of(setup, file).stream())
			.filter((rule) -> rule.prefix() == 0 && !rule.rejects())
			// A list in brackets has several rules on one line.
			.collect(Collectors.groupingBy(HbaLine::line, LinkedHashMap::new,
					Collectors.mapping((rule) -> NarrowRules.of(setup, rule), Collectors.joining("\n"))))
			.forEach(verdict::found);
	}

}
