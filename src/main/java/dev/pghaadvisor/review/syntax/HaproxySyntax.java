package dev.pghaadvisor.review.syntax;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Directive;
import dev.pghaadvisor.review.config.HaproxyFile;
import dev.pghaadvisor.review.config.Proxy;
import dev.pghaadvisor.review.paste.Line;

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
			.map((header) -> new Flaw(header.line(), header.line().isFromFile() ? "name" : "", false));
		Stream<Flaw> dangling = file.dangling()
			.stream()
			.filter((line) -> !file.fragment())
			.map((line) -> new Flaw(line, "no-section", true));
		Stream<Flaw> servers = writes.stream().flatMap((proxy) -> servers(file, proxy));
		// A misspelt heading also leaves references dangling, so it comes first.
		return Stream.of(lines, dangling, twice, servers)
			.flatMap((some) -> some.limit(MOST))
			.map(GRAMMAR::quoted)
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
		Line line = statement.line();
		if (statement.hasOpenQuote("#")) {
			return Optional.of(new Flaw(line, "quote", true));
		}
		String text = String.join(" ", statement.words());
		Optional<Flaw> flaw = GRAMMAR
			.judge((section == file.global()) ? "global" : section.header().word(0), text, line)
			.map((one) -> (!one.certain()
					&& text.matches("(timeout (connect|check)|.* (fast|down)?inter) \\d\\d?( .*)?"))
							? new Flaw(line, "no-unit", false) : one);
		if (flaw.isPresent() && keywords(statement).anyMatch(GRAMMAR::isTypo)) {
			return Optional.of(new Flaw(line, "keyword", line.isFromFile()));
		}
		if ((section == file.global() && !file.fragment() && !section.statements().get(0).word(0).equals("global"))
				|| (statement == section.header() && statement.words().contains("from")
						&& section.defaults() == null)) {
			return Optional.of(Flaw.unknown(line));
		}
		return flaw.filter((one) -> onPath || one.certain());
	}

	/** The words that aren't names or values of the user's choice. */
	private static Stream<String> keywords(Directive statement) {
		String first = statement.word(0);
		if (first.equals("server") || first.equals("default-server")) {
			return IntStream.range(first.equals("server") ? 3 : 1, statement.words().size())
				.filter((place) -> !statement.word(place - 1)
					.matches(".*(file|host|sni|name)|crt|track|addr|resolvers|cookie"))
				.mapToObj(statement::word);
		}
		return statement.words().stream().limit(first.matches("option|timeout|stats|http-check") ? 2 : 1);
	}

	/**
	 * A name is unique, a tracked server exists, and TLS needs a CA unless it verifies
	 * nothing.
	 */
	private static Stream<Flaw> servers(HaproxyFile file, Proxy proxy) {
		if (proxy.frontends().equals(List.of(proxy)) && proxy.binds().isEmpty() && proxy.bindLine().isFromFile()
				&& !file.fragment()) {
			return Stream.of(new Flaw(proxy.header().line(), "no-bind", false));
		}
		Set<String> names = new HashSet<>();
		return proxy.servers().stream().limit(MOST).mapMulti((server, flaws) -> {
			if (!names.add(server.name())) {
				flaws.accept(new Flaw(server.line(), "name", !Address.isPlaceholder(server.name())));
			}
			else if (server.has("track") && file.tracked(server).isEmpty()) {
				flaws.accept(new Flaw(server.line(), file.fragment() ? "" : "no-section", false));
			}
			else if (proxy.checksWithTls(server) && !server.has("ca-file")
					&& !server.option("verify").or(file.global().get("ssl-server-verify")).last().equals("none")) {
				flaws.accept(new Flaw(server.option("check-ssl").line().or(server.line()), "no-ca", false));
			}
		});
	}

}
