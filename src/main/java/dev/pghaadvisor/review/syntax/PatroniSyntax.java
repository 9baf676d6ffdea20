package dev.pghaadvisor.review.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Line;

/** Judges the settings that a member needs to start and to take part in an election. */
public final class PatroniSyntax {

	private static final Grammar GRAMMAR = new Grammar("patroni");

	private static final List<String> SECTIONS = List.of("tags", "restapi", "postgresql", "etcd", "etcd3",
			"postgresql/authentication/replication", "postgresql/authentication/superuser");

	private static final List<String> NEEDED = List.of("scope", "name", "restapi", "postgresql", "etcd3", "consul",
			"zookeeper", "listen", "connect_address", "data_dir", "authentication", "replication", "superuser",
			"hosts");

	private PatroniSyntax() {
	}

	public static List<Flaw> flaws(Setup setup, PatroniFile file) {
		List<Flaw> flaws = new ArrayList<>();
		values("shared", setup.shared().root(), flaws);
		values("shared", setup.shared().live() ? Entry.ABSENT : file.at("bootstrap/dcs"), flaws);
		SECTIONS.forEach((section) -> values(section, file.at(section), flaws));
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
					flaws.add(Flaw.unknown(value.line().with(key + ": …")));
				}
			});
		}
		return flaws;
	}

	/** An entry point or an installer can fill in variables. */
	private static void values(String section, Entry settings, List<Flaw> flaws) {
		settings.map().forEach((key, value) -> {
			if (GRAMMAR.hasKey(section, key) && !value.text().isEmpty() && !value.text().contains("$")) {
				GRAMMAR.judge(section, key + " " + value.text(), value.line()).ifPresent(flaws::add);
			}
		});
	}

}
