package dev.pghaadvisor.review.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;

/**
 * An haproxy.cfg.
 *
 * @param dangling the lines that name a section which the file lacks
 */
public record HaproxyFile(Proxy global, List<Proxy> proxies, List<Line> dangling, boolean fragment) {

	private static final Set<String> PROXIES = Set.of("frontend", "backend", "listen");

	private static final Set<String> OTHER_SECTIONS = Set.of("resolvers", "userlist", "peers", "mailers", "cache",
			"program", "ring", "http-errors");

	private static final Pattern DATABASE = Pattern.compile("(?i)postgres|pgsql|patroni|pgbouncer");

	private static final Pattern WRITES = Pattern.compile("(?i)write|primary|master|leader|(?<![a-z])rw(?![a-z])");

	private static final Pattern READS = Pattern
		.compile("(?i)read(?![_-]?write)|replica|standby|slave|(?<![a-z])ro(?![a-z])");

	static HaproxyFile parse(Passage passage) {
		Proxy global = new Proxy(Directive.ABSENT, null);
		Map<String, Proxy> defaults = new HashMap<>();
		Map<String, Proxy> backends = new HashMap<>();
		Map<Proxy, Set<String>> routes = new LinkedHashMap<>();
		List<Proxy> proxies = new ArrayList<>();
		Proxy current = global;
		Set<String> resolvers = new HashSet<>(Set.of("default"));
		List<Directive> targets = new ArrayList<>();
		for (Line line : passage.code()) {
			Directive directive = Directive.of(line, "#");
			String keyword = directive.word(0);
			if (keyword.equals("defaults")) {
				current = new Proxy(directive,
						directive.after("from").isEmpty() ? null : defaults.get(directive.after("from")));
				defaults.put(directive.word(1), current);
				defaults.put("", current);
			}
			else if (PROXIES.contains(keyword)) {
				current = new Proxy(directive, defaults.get(directive.after("from")));
				proxies.add(current);
				if (!keyword.equals("frontend")) {
					backends.put(current.name(), current);
				}
			}
			else if (keyword.equals("global") || OTHER_SECTIONS.contains(keyword)) {
				if (keyword.equals("resolvers")) {
					resolvers.add(directive.word(1));
				}
				current = keyword.equals("global") ? global : new Proxy(directive, null);
			}
			else if (keyword.equals("default_backend") || keyword.equals("use_backend")) {
				targets.add(directive);
				routes.computeIfAbsent(current, (first) -> new LinkedHashSet<>()).add(directive.word(1));
			}
			else {
				current.add(directive);
			}
		}
		routes.forEach((frontend, names) -> names.stream()
			.map(backends::get)
			.filter(Objects::nonNull)
			.forEach((backend) -> backend.acceptFrom(frontend)));
		List<Line> dangling = Stream.concat(
				targets.stream()
					.filter((target) -> !backends.containsKey(target.word(1))
							&& !Address.isPlaceholder(target.word(1))),
				proxies.stream()
					.flatMap((proxy) -> proxy.servers().stream())
					.map((server) -> server.option("resolvers"))
					.filter((named) -> named.isPresent() && !resolvers.contains(named.last())))
			.map(Directive::line)
			.toList();
		return new HaproxyFile(global, proxies, dangling, passage.fragment());
	}

	/** The proxies whose servers are PostgreSQL or PgBouncer. */
	public List<Proxy> databases() {
		return this.proxies.stream().filter(HaproxyFile::isDatabase).toList();
	}

	private static boolean isDatabase(Proxy proxy) {
		boolean named = DATABASE.matcher(proxy.name()).find()
				&& !proxy.name().matches("(?i).*(etcd|api|rest|admin|exporter).*");
		if (proxy.get("mode").last().equals("http")) {
			return proxy.servers().stream().anyMatch((server) -> server.address().port().matches("[56]43[2-9]"));
		}
		return proxy.servers()
			.stream()
			.anyMatch((server) -> !server.address().port().equals("8008")
					&& (named || server.hasDatabasePort() || proxy.checkPort(server).equals("8008")));
	}

	/** The proxies that check for a leader, are named for writes, or are the only one. */
	public List<Proxy> writes() {
		List<Proxy> all = databases();
		return all.stream().filter((proxy) -> {
			if (proxy.checksHttp() && (proxy.path() == RestPath.LEADER || proxy.path() == RestPath.REPLICA)) {
				return proxy.path() == RestPath.LEADER;
			}
			return !READS.matcher(proxy.name()).find() && (all.size() == 1 || WRITES.matcher(proxy.name()).find());
		}).toList();
	}

}
