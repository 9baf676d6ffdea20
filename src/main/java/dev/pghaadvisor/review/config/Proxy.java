package dev.pghaadvisor.review.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.settings.HaproxyTimers;
import dev.pghaadvisor.review.paste.Line;
import org.jspecify.annotations.Nullable;

/** A section of haproxy.cfg, with what it inherits from {@code defaults}. */
public final class Proxy {

	private static final Set<String> TWO_WORDS = Set.of("timeout", "stats", "option", "http-check", "http-request",
			"tcp-request");

	private static final Set<String> CHECK_TYPES = Set.of("httpchk", "tcp-check", "pgsql-check", "external-check");

	private static final Set<String> VALUES = Set.of("port", "inter", "fastinter", "downinter", "fall", "rise",
			"maxconn", "on-marked-down", "crt", "track", "addr", "resolvers", "weight", "verify", "ca-file");

	private static final Set<String> FLAGS = Set.of("check", "check-ssl", "ssl", "backup", "agent-check", "disabled",
			"send-proxy", "send-proxy-v2");

	private static final Pattern DATABASE_PORT = Pattern.compile("\\d?[56]4[34]\\d");

	private static final Pattern RANGE = Pattern.compile("(?:(\\d{1,4})-)?(\\d{1,4})");

	private static final int MOST_FROM_TEMPLATE = 5;

	private static final int MOST_STEPS = 16;

	private final Directive header;

	private final @Nullable Proxy defaults;

	private final Map<String, Directive> directives = new HashMap<>();

	private final Map<String, Directive> serverDefaults;

	private final List<Directive> binds = new ArrayList<>();

	private final List<Directive> statements = new ArrayList<>();

	private final List<Directive> expectations = new ArrayList<>();

	private final List<Server> servers = new ArrayList<>();

	/** The sections that accept this one's clients. */
	private final List<Proxy> frontends = new ArrayList<>();

	/**
	 * A server with its options after inheritance.
	 *
	 * @param options each option on the line that sets it
	 */
	public record Server(Line line, String name, Address address, Map<String, Directive> options) {

		public Directive option(String keyword) {
			return this.options.getOrDefault(keyword, Directive.ABSENT);
		}

		public boolean has(String keyword) {
			return this.options.containsKey(keyword);
		}

		public boolean hasDatabasePort() {
			return DATABASE_PORT.matcher(this.address.port()).matches();
		}

		public HaproxyTimers timers(double checkTimeout) {
			double inter = option("inter").seconds(2);
			return new HaproxyTimers(milliseconds(inter), milliseconds(option("fastinter").seconds(inter)),
					milliseconds(option("downinter").seconds(inter)), count("fall", 3), count("rise", 2),
					milliseconds((checkTimeout > 0) ? checkTimeout : inter));
		}

		private int count(String keyword, int usual) {
			return (int) Math.clamp(option(keyword).number(usual), 1, 100);
		}

		private static int milliseconds(double seconds) {
			return (int) Math.round(1000 * Math.min(3600, seconds));
		}

	}

	Proxy(Directive header, @Nullable Proxy defaults) {
		this.header = header;
		this.defaults = defaults;
		this.serverDefaults = new HashMap<>((defaults != null) ? defaults.serverDefaults : Map.of());
		if (header.word(0).equals("listen")) {
			this.frontends.add(this);
		}
	}

	void add(Directive directive) {
		String keyword = directive.word(0);
		if (keyword.equals("http-check") && directive.word(1).equals("expect")) {
			this.expectations.add(directive);
		}
		switch (keyword) {
			case "bind" -> this.binds.add(directive);
			case "default-server" -> {
				readOptions(directive, 1, this.serverDefaults);
				this.directives.putIfAbsent(keyword, directive);
			}
			// Any step other than connect might test the role, so it stays.
			case "tcp-check" -> this.directives.merge(keyword, directive,
					(earlier, later) -> earlier.word(1).equals("connect") ? later : earlier);
			case "server" -> addServer(directive, directive.word(1), 2);
			case "server-template" -> {
				this.directives.put(keyword, directive);
				Matcher range = RANGE.matcher(directive.word(2));
				boolean known = range.matches();
				IntStream
					.rangeClosed((known && range.group(1) != null) ? Integer.parseInt(range.group(1)) : 1,
							known ? Integer.parseInt(range.group(2)) : 3)
					.limit(MOST_FROM_TEMPLATE)
					.forEach((number) -> addServer(directive, directive.word(1) + number, 3));
			}
			default -> {
				// A later type of check replaces an earlier one.
				boolean type = keyword.equals("option") && CHECK_TYPES.contains(directive.word(1));
				this.directives.put(
						type ? "check" : TWO_WORDS.contains(keyword) ? keyword + " " + directive.word(1) : keyword,
						directive);
			}
		}
	}

	private void addServer(Directive directive, String name, int address) {
		Map<String, Directive> options = new HashMap<>(this.serverDefaults);
		readOptions(directive, address + 1, options);
		this.servers.add(new Server(directive.line(), name, Address.of(directive.word(address)), options));
	}

	/** Returns whether a directive is in this section, instead of inherited or absent. */
	public boolean owns(Directive directive) {
		return directive.line().number() > this.header.line().number();
	}

	private static void readOptions(Directive directive, int from, Map<String, Directive> options) {
		for (int place = from; place < directive.words().size(); place++) {
			String word = directive.word(place);
			if (VALUES.contains(word) || FLAGS.contains(word)) {
				options.put(word, new Directive(directive.line(),
						List.of(VALUES.contains(word) ? directive.word(place + 1) : word)));
			}
			else if (word.startsWith("no-")) {
				options.remove(word.substring(3));
			}
		}
	}

	/** Finds a directive such as "timeout client". "check" is the type of check. */
	public Directive get(String keywords) {
		Directive own = this.directives.getOrDefault(keywords, Directive.ABSENT);
		return (this.defaults != null) ? own.or(this.defaults.directives.getOrDefault(keywords, Directive.ABSENT))
				: own;
	}

	public List<Directive> statements() {
		return this.statements;
	}

	public @Nullable Proxy defaults() {
		return this.defaults;
	}

	public Directive header() {
		return this.header;
	}

	public String name() {
		return this.header.word(1);
	}

	public List<Address> binds() {
		return Stream
			.concat(this.binds.stream().map((bind) -> bind.word(1)),
					Stream.of(this.header.word(2)).filter((old) -> old.contains(":")))
			.flatMap((bind) -> Address.all(bind).stream())
			.toList();
	}

	public Line bindLine() {
		return this.binds.isEmpty() ? this.header.line() : this.binds.get(0).line();
	}

	public List<Server> servers() {
		return this.servers;
	}

	/** The name of the section whose checks the last server uses, or empty. */
	public String tracked() {
		return this.servers.isEmpty() ? "" : this.servers.getLast().option("track").last().split("/", 2)[0];
	}

	public List<Proxy> frontends() {
		return this.frontends;
	}

	public boolean checksHttp() {
		return get("check").word(1).equals("httpchk");
	}

	/** The directive that sets the check's path. */
	public Directive request() {
		return get("http-check send").words().contains("uri") ? get("http-check send") : get("check");
	}

	/** Who passes the HTTP check. HAProxy takes a single argument as the path. */
	public RestPath path() {
		Directive option = get("check");
		Directive send = get("http-check send");
		boolean both = option.words().size() > 3;
		String method = send.after("meth").isEmpty() ? (both ? option.word(2) : "OPTIONS") : send.after("meth");
		// Patroni sends no body for OPTIONS or HEAD.
		return (expectsBody() && !method.equals("GET")) ? RestPath.NOBODY
				: RestPath.of(method, send.after("uri").isEmpty() ? option.word(both ? 3 : 2) : send.after("uri"));
	}

	/** Returns whether a replica can pass the check. */
	public boolean isRoleBlind() {
		return !checksHttp() || path() == RestPath.REPLICA || (path() == RestPath.EVERY_MEMBER
				&& !expects(".*string .*(role|primary|master|leader|replica|location).*").isPresent());
	}

	boolean seeksLeader() {
		return checksHttp() && (path() == RestPath.LEADER || expects(".* ! r?string .*replica.*").isPresent());
	}

	/**
	 * The first {@code http-check expect} that matches. The response must pass them all.
	 */
	public Directive expects(String pattern) {
		return ((this.expectations.isEmpty() && this.defaults != null) ? this.defaults : this).expectations.stream()
			.limit(MOST_STEPS)
			.filter((one) -> String.join(" ", one.words()).matches(pattern))
			.findFirst()
			.orElse(Directive.ABSENT);
	}

	public boolean checksDatabasePort(Server server) {
		return checkPort(server).equals(server.address().port()) && server.hasDatabasePort() && !server.has("addr");
	}

	public boolean expectsBody() {
		return expects("http-check expect r?string .*").isPresent();
	}

	public String checkPort(Server server) {
		return Stream.of(get("http-check connect").after("port"), server.option("port").last(), server.address().port())
			.filter((port) -> !port.isEmpty())
			.findFirst()
			.orElse("");
	}

	public boolean checksWithTls(Server server) {
		return server.has("check-ssl") || get("http-check connect").words().contains("ssl")
				|| (server.has("ssl") && !server.has("port"));
	}

}
