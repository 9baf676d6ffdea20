package dev.pghaadvisor.review.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.PgBouncerFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Line;

/** Judges the keys and values that Patroni and PgBouncer need for a failover. */
public final class SettingSyntax {

	private static final Grammar PATRONI = new Grammar("patroni");

	private static final Grammar PGBOUNCER = new Grammar("pgbouncer");

	private static final List<String> SECTIONS = List.of("tags", "restapi", "postgresql", "etcd", "etcd3",
			"postgresql/authentication/replication", "postgresql/authentication/superuser");

	private static final List<String> NEEDED = List.of("scope", "name", "restapi", "postgresql", "etcd3", "consul",
			"zookeeper", "listen", "connect_address", "data_dir", "authentication", "replication", "superuser",
			"hosts");

	private SettingSyntax() {
	}

	public static List<Flaw> flaws(Setup setup, PatroniFile file) {
		List<Flaw> flaws = new ArrayList<>();
		values(PATRONI, "shared", setup.shared().root(), flaws);
		values(PATRONI, "shared", setup.shared().live() ? Entry.ABSENT : file.at("bootstrap/dcs"), flaws);
		SECTIONS.forEach((section) -> values(PATRONI, section, file.at(section), flaws));
		if (file.isPromotable() && file.at("tags/failover_priority").number(1) < 1) {
			flaws.add(new Flaw(file.at("tags/failover_priority").line(), "overruled", false));
		}
		// In braces, more settings can follow a secret.
		Stream
			.of(file.etcd(), file.at("restapi"), file.at("postgresql"), file.at("postgresql/authentication"),
					file.at("postgresql/parameters"), setup.shared().at("postgresql/parameters"))
			.map(Entry::line)
			.filter(Line::isCut)
			.forEach((line) -> flaws.add(Flaw.unknown(line)));
		// Without one of these keys, the file would pass for an excerpt.
		for (Entry section : List.of(file.root(), file.at("restapi"), file.at("postgresql"),
				file.at("postgresql/authentication"), file.etcd())) {
			section.map().forEach((key, value) -> {
				if (!Set.of("etcd", "host").contains(key) && NEEDED.stream()
					.anyMatch((meant) -> Grammar.isTypo(key, meant) && !section.at(meant).isSet())) {
					flaws.add(new Flaw(value.line().with(key + ": …"), "keyword", false));
				}
			});
		}
		return flaws;
	}

	/** An entry point or an installer can fill in variables. */
	private static void values(Grammar grammar, String section, Entry settings, List<Flaw> flaws) {
		settings.map().forEach((key, value) -> {
			boolean known = grammar.hasKey(section, key) || (grammar == PGBOUNCER && grammar.isTypo(key));
			if (known && !value.text().isEmpty() && !value.text().contains("$")) {
				grammar.judge(section, key + " " + value.text(), value.line()).ifPresent(flaws::add);
			}
		});
	}

	public static List<Flaw> flaws(PgBouncerFile file) {
		List<Flaw> flaws = new ArrayList<>();
		values(PGBOUNCER, "pgbouncer", file.settings(), flaws);
		file.databases().forEach((name, database) -> {
			database.map()
				.forEach((key, value) -> PGBOUNCER
					.judge("databases", key + " " + value.text(), database.line().keyOnly())
					.ifPresent(flaws::add));
			if (database.line().isCut() && !PgBouncerFile.isForReads(name)
					&& !(database.at("host").isSet() && database.at("port").isSet())) {
				flaws.add(Flaw.unknown(database.line()));
			}
		});
		return flaws;
	}

}
