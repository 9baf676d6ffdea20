package dev.pghaadvisor.review.syntax;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Directive;
import dev.pghaadvisor.review.config.HaproxyFile;
import dev.pghaadvisor.review.config.Proxy;

/**
 * Judges the sections that a write passes. Elsewhere, only typos and certain faults
 * count, because they stop the whole program.
 */
public final class HaproxySyntax {

	private static final Grammar GRAMMAR = new Grammar("haproxy");

	private static final int MOST = 32;

	private HaproxySyntax() {
	}

	public static List<Flaw> flaws(HaproxyFile file) {
		List<Proxy> writes = file.toLeader(MOST);
		Set<Proxy> path = withDefaults(writes.stream()
			.flatMap((proxy) -> Stream.concat(Stream.of(file.global(), proxy),
					proxy.frontends().stream().filter((front) -> front.servers().isEmpty()))));
		Stream<Flaw> lines = withDefaults(Stream.concat(Stream.of(file.global()), file.proxies().stream())).stream()
			.flatMap((section) -> section.statements()
				.stream()
				.flatMap((one) -> judge(section, one, path.contains(section), file).stream()));
		Set<String> headers = new HashSet<>();
		Stream<Flaw> twice = file.proxies()
			.stream()
			.map(Proxy::header)
			.filter((header) -> !headers.add(header.word(0) + " " + header.word(1)))
			.map((header) -> Flaw.unknown(header.line()));
		return Stream
			.concat(file.dangling()
				.stream()
				.filter((line) -> !file.fragment())
				.limit(MOST)
				.map((line) -> new Flaw(line, "no-section", true)),
					Stream.concat(Stream.concat(lines, twice), writes.stream().flatMap((proxy) -> servers(file, proxy)))
						.limit(MOST)
						.map(GRAMMAR::quoted))
			.toList();
	}

	private static Set<Proxy> withDefaults(Stream<Proxy> sections) {
		Set<Proxy> all = new LinkedHashSet<>();
		sections.forEach((section) -> {
			Proxy next = section;
			while (next != null && all.add(next)) {
				next = next.defaults();
			}
		});
		return all;
	}

	private static Optional<Flaw> judge(Proxy section, Directive statement, boolean onPath, HaproxyFile file) {
		if (statement.hasOpenQuote()
				|| (section == file.global() && !file.fragment()
						&& !section.statements().get(0).word(0).equals("global"))
				|| (statement == section.header() && statement.words().contains("from") && !section.hasDefaults())) {
			return Optional.of(Flaw.unknown(statement.line()));
		}
		return GRAMMAR
			.judge((section == file.global()) ? "global" : section.header().word(0),
					String.join(" ", statement.words()), statement.line())
			.filter((flaw) -> onPath || flaw.certain() || keywords(statement).anyMatch(GRAMMAR::isTypo));
	}

	private static Stream<String> keywords(Directive statement) {
		return statement.words().stream().limit(statement.word(0).matches("option|timeout|stats|http-check") ? 2 : 1);
	}

	/**
	 * A name is unique, a tracked server exists, and TLS needs a CA unless it verifies
	 * nothing.
	 */
	private static Stream<Flaw> servers(HaproxyFile file, Proxy proxy) {
		Set<String> names = new HashSet<>();
		Set<String> checked = file.toLeader(MOST)
			.stream()
			.flatMap(
					(other) -> other.servers().stream().limit(MOST).map((server) -> other.name() + "/" + server.name()))
			.collect(Collectors.toSet());
		return proxy.servers()
			.stream()
			.limit(MOST)
			.filter((server) -> !names.add(server.name()) || (server
				.has("track") && !checked.contains(server.option("track").last())) || (proxy.checksWithTls(server)
						&& !server.has("ca-file")
						&& !server.option("verify").or(file.global().get("ssl-server-verify")).last().equals("none")))
			.map((server) -> Flaw.unknown(server.line()));
	}

}
