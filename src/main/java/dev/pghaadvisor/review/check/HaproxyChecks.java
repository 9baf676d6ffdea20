package dev.pghaadvisor.review.check;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.settings.HaproxyTimers;
import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Directive;
import dev.pghaadvisor.review.config.HaproxyFile;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.Proxy;
import dev.pghaadvisor.review.config.RestPath;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.Shared;
import dev.pghaadvisor.review.edit.Change;
import dev.pghaadvisor.review.edit.Edit;
import dev.pghaadvisor.review.edit.HaproxyEdits;
import dev.pghaadvisor.review.paste.Line;

/** Checks the proxies in front of PostgreSQL. */
final class HaproxyChecks {

	private static final String CHECK = "option httpchk OPTIONS /primary\nhttp-check expect status 200\ndefault-server check port <API port, usually 8008>";

	/** The timers of the generated files (see {@link HaproxyTimers#of}). */
	private static final String FAST = "timeout check 3s\ndefault-server inter 1s fastinter 150ms downinter 1s fall 4 rise 1";

	private static final Pattern STANDBY_PATH = Pattern.compile("(?<=/|/read-only-)(?:sync(?:hronous)?|quorum)\\b");

	/** These two limits are our judgement. */
	private static final int SLOWEST_CHANGE_MS = 5000;

	private static final int SHORTEST_IDLE = 600;

	static final Map<String, BiConsumer<Setup, Verdict>> ALL = Map.of("haproxy-role-blind", HaproxyChecks::roleBlind,
			"haproxy-check-cannot-pass", HaproxyChecks::cannotPass, "haproxy-http-mode", HaproxyChecks::httpMode,
			"haproxy-sync-path", HaproxyChecks::syncPath, "haproxy-idle-timeout-short", HaproxyChecks::idle,
			"haproxy-stats-open", HaproxyChecks::statistics, "haproxy-keeps-sessions", HaproxyChecks::sessions,
			"haproxy-slow-checks", HaproxyChecks::slow);

	private HaproxyChecks() {
	}

	/** Some proxies of the files that have all their lines. */
	private static List<Proxy> whole(Setup setup, Verdict verdict, Function<HaproxyFile, List<Proxy>> proxies) {
		List<HaproxyFile> files = setup.wholeHaproxy();
		return verdict.given(files.stream().map(proxies).flatMap(List::stream).toList(),
				files.isEmpty() ? Need.HAPROXY : Need.WRITE_PROXY);
	}

	private static void roleBlind(Setup setup, Verdict verdict) {
		boolean blind = !verdict.follow((link) -> link.why().equals("unchecked")
				? link.caller().shown() + " check port <API port, usually 8008>" : CHECK)
			.isEmpty();
		for (Proxy proxy : whole(setup, verdict, HaproxyFile::writes)) {
			// The tcp-check lines would have to go too.
			if (blind && !proxy.get("tcp-check").isPresent()
					&& (proxy.isRoleBlind() || !proxy.servers().stream().allMatch((server) -> server.has("check")))) {
				verdict.repair(() -> askPatroni(setup, proxy, HaproxyEdits.leaderCheck(proxy)));
			}
		}
	}

	/**
	 * A check that fails takes every server down, so the files must show where Patroni
	 * answers.
	 */
	private static Change askPatroni(Setup setup, Proxy proxy, Change request) {
		List<String> ports = setup.patroni()
			.stream()
			.map((file) -> Address.of(file.at("restapi/listen").text()).port())
			.distinct()
			.toList();
		Set<String> members = setup.memberHosts();
		boolean known = ports.size() == 1 && ports.get(0).matches("\\d{1,5}") && setup.companions().unread().isEmpty()
				&& !proxy.expectsBody()
				&& setup.patroni()
					.stream()
					.allMatch((file) -> file.isWhole() && !file.at("restapi/certfile").isSet()
							&& !file.listensOnLoopback("restapi"))
				&& proxy.servers().stream().allMatch((server) -> members.contains(server.address().host()));
		return known ? request.and(HaproxyEdits.serverOptions(proxy, "port " + ports.get(0)))
			.and(isSlow(proxy.servers().get(0).timers(0)) ? faster(proxy) : Change.NONE) : Change.NONE;
	}

	/** Without timeout check, the shorter interval would also be the time limit. */
	private static Change faster(Proxy proxy) {
		return (proxy.get("timeout check").isPresent() ? Change.NONE
				: HaproxyEdits.directive(proxy, "timeout check", "3s"))
			.and(HaproxyEdits.serverOptions(proxy, "inter 1s", "fastinter 150ms", "downinter 1s", "fall 4", "rise 1"));
	}

	private static void httpMode(Setup setup, Verdict verdict) {
		for (Proxy proxy : whole(setup, verdict, HaproxyFile::databases)) {
			Stream.concat(Stream.of(proxy), proxy.frontends().stream())
				.map((section) -> section.get("mode"))
				.filter((mode) -> mode.last().equals("http"))
				.forEach((mode) -> verdict.found(mode.line(), "mode tcp"));
			// HAProxy warns about HTTP options in TCP mode.
			if (proxy.get("mode").last().equals("http") && Stream
				.of("option httplog", "option forwardfor", "option http-server-close", "stats enable", "stats uri")
				.noneMatch((option) -> proxy.get(option).isPresent())) {
				verdict.repair(() -> HaproxyEdits.directive(proxy, "mode", "tcp"));
			}
		}
	}

	/**
	 * A standby answers either /sync or /quorum, depending on the mode (api.py, do_GET).
	 */
	private static void syncPath(Setup setup, Verdict verdict) {
		Shared shared = setup.shared();
		String right = shared.isQuorum() ? "quorum" : "sync";
		for (Proxy proxy : whole(setup, verdict, HaproxyFile::databases)) {
			Line line = proxy.request().line();
			Matcher path = STANDBY_PATH.matcher(String.join(" ", proxy.request().words()));
			if (!proxy.checksHttp() || !path.find()
					|| !verdict.given(shared.knows("synchronous_mode"), Need.SHOW_CONFIG)) {
				continue;
			}
			if (!shared.isSynchronous()) {
				// Such a port is often prepared for later.
				verdict.found(Severity.HYGIENE, line, "option httpchk GET /replica");
			}
			else if (!path.group().startsWith(right)) {
				verdict.found(line, "option httpchk GET /" + right);
				verdict.repair(() -> Change.of(Edit.replace(line, STANDBY_PATH.pattern(), right)));
			}
		}
	}

	private static void cannotPass(Setup setup, Verdict verdict) {
		verdict.follow((link) -> switch (link.why()) {
			case "tls" -> link.listener().text().contains("certfile")
					? "default-server check-ssl verify required ca-file <the API's CA>"
					: "# Patroni:\nrestapi:\n  certfile: <certificate>\n  keyfile: <key>";
			case "certificate" -> "default-server crt <client certificate with its key>";
			// The port on a server's own line overrides default-server.
			case "port" -> link.caller().text().contains(" port ")
					? link.caller().shown().replaceFirst(" port \\d+", " port <API port>") : CHECK;
			case "address", "other-host", "renamed" -> "";
			default -> CHECK;
		});
		for (Proxy proxy : whole(setup, verdict, HaproxyFile::databases)) {
			if (proxy.checksHttp() && proxy.servers().stream().anyMatch(proxy::checksDatabasePort)) {
				verdict.repair(() -> askPatroni(setup, proxy, Change.NONE));
			}
		}
	}

	private static void idle(Setup setup, Verdict verdict) {
		Set<Proxy> writes = Set.copyOf(setup.writes());
		for (Proxy proxy : whole(setup, verdict, HaproxyFile::databases)) {
			Directive tunnel = proxy.get("timeout tunnel");
			Stream<Directive> timeouts = tunnel.isPresent() ? Stream.of(tunnel)
					: Stream.concat(proxy.frontends().stream().map((frontend) -> frontend.get("timeout client")),
							Stream.of(proxy.get("timeout server")));
			timeouts.filter((timeout) -> timeout.seconds(0) > 0 && timeout.seconds(0) < SHORTEST_IDLE)
				.min(Comparator.comparing((timeout) -> timeout.seconds(0) >= 1))
				.ifPresent((timeout) -> {
					// A number without a unit means milliseconds, which cuts off ordinary
					// sessions.
					verdict.found(
							(timeout.seconds(0) < 1 && writes.contains(proxy)) ? Impact.NO_WRITES : Impact.WEAK_DEFAULT,
							timeout.line(), "timeout tunnel 24d");
					verdict.repair(() -> HaproxyEdits.directive(proxy, "timeout tunnel", "24d"));
				});
		}
	}

	private static void statistics(Setup setup, Verdict verdict) {
		for (HaproxyFile file : verdict.given(setup.haproxy(), Need.HAPROXY)) {
			for (Proxy proxy : file.proxies()) {
				Directive page = proxy.get("stats admin").or(proxy.get("stats enable")).or(proxy.get("stats uri"));
				boolean guarded = Stream
					.of("stats auth", "stats http-request", "http-request deny", "http-request auth",
							"http-request reject", "tcp-request connection", "tcp-request content")
					.anyMatch((rule) -> proxy.get(rule).isPresent());
				if (page.isPresent() && !guarded && !proxy.get("mode").last().equals("tcp")
						&& proxy.binds().stream().anyMatch((bind) -> !bind.isLoopback() && !bind.host().startsWith("/"))
						&& verdict.given(!file.fragment(), Need.HAPROXY)) {
					verdict.found(proxy.get("stats admin").isPresent() ? Severity.SECURITY : Severity.HYGIENE,
							page.line(), "http-request deny unless { src 127.0.0.1 }");
				}
			}
		}
	}

	private static void sessions(Setup setup, Verdict verdict) {
		whole(setup, verdict, HaproxyFile::writes).forEach((proxy) -> proxy.servers()
			.stream()
			.filter((server) -> !server.option("on-marked-down").last().equals("shutdown-sessions"))
			.findFirst()
			.ifPresent((server) -> {
				verdict.found(server.line(), "default-server on-marked-down shutdown-sessions");
				verdict.repair(() -> HaproxyEdits.serverOptions(proxy, "on-marked-down shutdown-sessions"));
			}));
	}

	private static void slow(Setup setup, Verdict verdict) {
		Set<Proxy> whole = Set.copyOf(whole(setup, verdict, HaproxyFile::writes));
		for (Proxy proxy : setup.writes()) {
			if (proxy.isRoleBlind() || proxy.path() == RestPath.NOBODY) {
				verdict.skip();
				continue;
			}
			proxy.servers()
				.stream()
				.filter((server) -> (whole.contains(proxy) || server.has("inter"))
						&& !proxy.checkPort(server).equals(server.address().port()) && isSlow(server.timers(0)))
				.findFirst()
				.ifPresent((server) -> {
					verdict.found(server.has("inter") ? server.option("inter").line() : server.line(), FAST);
					verdict.repair(() -> whole.contains(proxy) ? faster(proxy) : Change.NONE);
				});
		}
	}

	private static boolean isSlow(HaproxyTimers timers) {
		return Math.max(timers.interMs() + (timers.fall() - 1) * timers.fastInterMs(),
				timers.downInterMs() + (timers.rise() - 1) * timers.fastInterMs()) > SLOWEST_CHANGE_MS;
	}

}
