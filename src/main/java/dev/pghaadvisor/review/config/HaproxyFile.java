package dev.pghaadvisor.review.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;
import dev.pghaadvisor.review.paste.Upload;

/**
 * An haproxy.cfg.
 *
 * @param dangling the lines that name a section which the file lacks
 * @param databases the proxies whose servers are PostgreSQL or PgBouncer
 */
public record HaproxyFile(Proxy global, List<Proxy> proxies, List<Line> dangling, boolean fragment,
		List<Proxy> databases, List<Proxy> writes) {

	private static final Set<String> PROXIES = Set.of("frontend", "backend", "listen");

	private static final Set<String> OTHER_SECTIONS = Set.of("resolvers", "userlist", "peers", "mailers", "cache",
			"program", "ring", "http-errors");

	private static final Pattern DATABASE = Pattern.compile("(?i)postgres|pgsql|patroni|pgbouncer");

	private static final Pattern WRITES = Pattern.compile("(?i)write|primary|master|leader|(?<![a-z])rw(?![a-z])");

	private static final Pattern READS = Pattern
		.compile("(?i)read(?![_-]?write)|replica|standby|slave|secondary|sync|report|(?<![a-z])ro(?![a-z])");

	static HaproxyFile of(Proxy global, List<Proxy> proxies, List<Line> dangling, boolean fragment) {
		List<Proxy> databases = proxies.stream().filter(HaproxyFile::isDatabase).toList();
		return new HaproxyFile(global, proxies, dangling, fragment, databases, writes(databases));
	}

	static HaproxyFile parse(Passage passage) {
		Proxy global = new Proxy(Directive.ABSENT, null);
		Map<String, Proxy> defaults = new HashMap<>();
		Map<String, Proxy> backends = new HashMap<>();
		Map<Proxy, Set<String>> routes = new LinkedHashMap<>();
		List<Proxy> proxies = new ArrayList<>();
		Proxy current = global;
		Set<String> resolvers = new HashSet<>(Set.of("default"));
		List<Directive> targets = new ArrayList<>();
		for (Line line : passage.statements()) {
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
			current.statements().add(directive);
		}
		routes.forEach((frontend, names) -> names.stream()
			.map(backends::get)
			.filter(Objects::nonNull)
			.forEach((backend) -> backend.frontends().add(frontend)));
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
		return of(global, proxies, dangling, passage.fragment());
	}

	private static boolean isDatabase(Proxy proxy) {
		boolean named = DATABASE.matcher(proxy.name()).find()
				&& !proxy.name().matches("(?i).*(etcd|api|rest|admin|exporter).*");
		if (proxy.get("mode").last().equals("http")) {
			return proxy.servers().stream().anyMatch((server) -> server.address().port().matches("[56]43[2-9]"));
		}
		return proxy.servers()
			.stream()
			.anyMatch((server) -> !server.address().port().equals("8008") && (named || server.hasDatabasePort()
					|| proxy.checkPort(server).equals("8008") || asksForARole(proxy, server)));
	}

	/**
	 * On unusual ports, only the check gives a database away. Galera has such a check
	 * too.
	 */
	private static boolean asksForARole(Proxy proxy, Proxy.Server server) {
		return proxy.checksHttp()
				&& (proxy.path() == RestPath.LEADER || proxy.path() == RestPath.REPLICA
						|| WRITES.matcher(proxy.name()).find())
				&& !proxy.checkPort(server).equals(server.address().port())
				&& !server.address().port().matches("|3306|6379|2379|6?443|80");
	}

	/**
	 * The proxies that look for the leader or are named for writes. Without any, the
	 * first that isn't named for reads, whatever it checks.
	 */
	private static List<Proxy> writes(List<Proxy> all) {
		List<Proxy> writes = all.stream()
			.filter((proxy) -> proxy.seeksLeader() || (isNamed(proxy, WRITES) && !isNamed(proxy, READS)))
			.toList();
		return writes.isEmpty() ? all.stream().filter((proxy) -> !isNamed(proxy, READS)).limit(1).toList() : writes;
	}

	private static boolean isNamed(Proxy proxy, Pattern purpose) {
		return purpose.matcher(proxy.name()).find()
				|| (proxy.frontends().size() == 1 && purpose.matcher(proxy.frontends().get(0).name()).find());
	}

	/** The proxies for writes, and those whose servers track theirs. */
	public List<Proxy> toLeader(int most) {
		Set<String> tracked = this.writes.stream().limit(most).map(Proxy::name).collect(Collectors.toSet());
		return Stream
			.concat(this.writes.stream().limit(most),
					this.proxies.stream().limit(most).filter((proxy) -> tracked.contains(proxy.tracked())))
			.distinct()
			.toList();
	}

	/** The server of a proxy for writes whose checks this one uses. */
	public Optional<Proxy.Server> tracked(Proxy.Server server) {
		String[] path = server.option("track").last().split("/", 2);
		return this.writes.stream()
			.limit(Upload.MAX_FILES)
			.filter((proxy) -> path.length == 1 || proxy.name().equals(path[0]))
			.flatMap((proxy) -> proxy.servers().stream().limit(Upload.MAX_FILES))
			.filter((other) -> other.name().equals(path[path.length - 1]))
			.findFirst();
	}

	/** The first section's line, which stands for the file. */
	public Line line() {
		return this.proxies.isEmpty() ? Line.NONE : this.proxies.get(0).header().line();
	}

	public boolean binds(String port) {
		return this.proxies.stream()
			.limit(Upload.MAX_FILES)
			.flatMap((proxy) -> proxy.binds().stream().limit(Upload.MAX_FILES))
			.anyMatch((bind) -> bind.port().equals(port));
	}

}
