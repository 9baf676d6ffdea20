package dev.pghaadvisor.review.syntax;

import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Passage;

/** Finds comments at the end of a line, which systemd reads as part of the value. */
public final class SystemdSyntax {

	private static final String FATAL = "--|(User|Group|ExecStart|EnvironmentFile|WorkingDirectory)=(?!-)"
			+ "|ETCD_(NAME|INITIAL_CLUSTER(_STATE)?|ENABLE_\\w+|\\w+_(URLS|FILE|AUTH|INTERVAL|TIMEOUT))=";

	private static final Pattern SETTING = Pattern
		.compile("^\\s*+(?:(?<fatal>" + FATAL + ")|EnvironmentFile=|(ETCD|PATRONI|VIP)_|PGPASSWORD=)");

	private SystemdSyntax() {
	}

	/** Compose reads .env, and a shell reads a command or an export. */
	public static Stream<Flaw> flaws(Passage file) {
		if (!file.isEnvironment() || file.hint().matches("(.*[/ `])?[.]env\\W*")
				|| file.first().text().matches("(\\S*/)?etcd\\s.*")) {
			return Stream.empty();
		}
		return file.code()
			.stream()
			.filter((line) -> line.text().replaceAll("\"[^\"]*+\"|'[^']*+'", "").matches(".*\\s[#;].*"))
			.flatMap((line) -> SETTING.matcher(line.text())
				.results()
				.map((found) -> new Flaw(line, "comment", found.group("fatal") != null)));
	}

}
