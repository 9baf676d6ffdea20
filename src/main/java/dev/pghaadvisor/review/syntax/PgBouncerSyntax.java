package dev.pghaadvisor.review.syntax;

import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.review.config.PgBouncerFile;

/** Judges where PgBouncer listens, and where it sends writes. */
public final class PgBouncerSyntax {

	private static final Grammar GRAMMAR = new Grammar("pgbouncer");

	private PgBouncerSyntax() {
	}

	public static List<Flaw> flaws(PgBouncerFile file) {
		List<Flaw> flaws = new ArrayList<>();
		file.settings().map().forEach((key, value) -> {
			if (value.isSet() && !value.text().contains("$")
					&& (GRAMMAR.hasKey("pgbouncer", key) || GRAMMAR.isTypo(key))) {
				GRAMMAR.judge("pgbouncer", key + " " + value.text(), value.line()).ifPresent(flaws::add);
			}
		});
		file.databases().forEach((name, database) -> {
			database.map()
				.forEach((key, value) -> GRAMMAR.judge("databases", key + " " + value.text(), database.line().keyOnly())
					.ifPresent(flaws::add));
			if (database.line().isCut() && !PgBouncerFile.isForReads(name)
					&& !(database.at("host").isSet() && database.at("port").isSet())) {
				flaws.add(Flaw.unknown(database.line()));
			}
		});
		return flaws;
	}

}
