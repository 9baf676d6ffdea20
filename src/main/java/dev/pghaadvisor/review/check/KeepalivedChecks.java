package dev.pghaadvisor.review.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Block;
import dev.pghaadvisor.review.config.CheckScript;
import dev.pghaadvisor.review.config.Directive;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Majority;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.VrrpInstance;
import dev.pghaadvisor.review.edit.Change;
import dev.pghaadvisor.review.edit.Edit;
import dev.pghaadvisor.review.path.Link;
import dev.pghaadvisor.review.path.Wiring;

/** Checks that the virtual IP goes where the service is. */
final class KeepalivedChecks {

	private static final String MANUAL = "https://www.keepalived.org/manpage.html";

	private static final String CURL = "/usr/bin/curl -fsS -m 2.8 -o /dev/null http://<this member>:8008/primary";

	private static final String LEADER_CHECK = "vrrp_script leader {\n    script \"" + CURL
			+ "\"\n    interval 1\n    timeout 3\n    fall 2\n    init_fail\n}";

	private static final int MOST_PEERS = 16;

	static final List<ConfigCheck> ALL = List.of(
			new ConfigCheck("vip-not-tied-to-leader", Severity.OUTAGE, Impact.NO_WRITES, Remedy.KEEPALIVED, MANUAL,
					KeepalivedChecks::leader),
			new ConfigCheck("vip-check-ineffective", Severity.OUTAGE, Impact.INTENT, Remedy.KEEPALIVED, MANUAL,
					KeepalivedChecks::ineffective),
			new ConfigCheck("vip-script-user", Severity.OUTAGE, Impact.INTENT, Remedy.KEEPALIVED, MANUAL,
					KeepalivedChecks::user),
			new ConfigCheck("vip-weight-ineffective", Severity.OUTAGE, Impact.INTENT, Remedy.KEEPALIVED, MANUAL,
					KeepalivedChecks::weights),
			new ConfigCheck("vip-unreachable", Severity.OUTAGE, Impact.NO_WRITES, Remedy.RESTART, MANUAL,
					KeepalivedChecks::unreachable),
			new ConfigCheck("vrrp-peers-differ", Severity.OUTAGE, Impact.DOUBT, Remedy.KEEPALIVED,
					"https://www.rfc-editor.org/rfc/rfc3768#section-7.1", KeepalivedChecks::peers),
			new ConfigCheck("vip-check-reads-json", Severity.HYGIENE, Impact.WEAK_DEFAULT, Remedy.KEEPALIVED,
					ConfigCheck.PATRONI + "docs/rest_api.rst", KeepalivedChecks::json));

	private KeepalivedChecks() {
	}

	private static void leader(Setup setup, Verdict verdict) {
		verdict.given(setup.vrrp(), Need.KEEPALIVED);
		verdict.follow(LEADER_CHECK);
		for (VrrpInstance instance : setup.writeVips()) {
			// Even with priorities that work, a replica holds the address while no member
			// leads.
			if (setup.isDirect() && instance.isOnlyWeighted()
					&& (instance.tests(CheckScript.Tests.LEADER) || instance.tests(CheckScript.Tests.ROLE_IN_JSON))) {
				verdict.found(Severity.HYGIENE, instance.tracked().get(0).weightLine(), LEADER_CHECK);
				verdict.repair(() -> unweighted(setup, instance, verdict.wiring()));
			}
		}
	}

	private static void ineffective(Setup setup, Verdict verdict) {
		Impact impact = impact(setup);
		String tracking = "track_script {\n    <name of a vrrp_script>\n}";
		for (VrrpInstance instance : verdict.given(setup.vrrp(), Need.KEEPALIVED)) {
			if ((instance.tracked().isEmpty() || !instance.undefined().isEmpty()) && !instance.otherChecks()
					&& verdict.given(!instance.fragment(), Need.KEEPALIVED)) {
				verdict.found(Severity.OUTAGE, impact, instance.undefined().isEmpty()
						? instance.block().directive().line() : instance.undefined().get(0), tracking);
			}
			for (VrrpInstance.Tracked tracked : instance.tracked()) {
				String command = String.join(" ", tracked.command().words());
				// Since 2.0, Keepalived runs the command without a shell.
				if (command.matches(".*([|>]|&&).*") && !command.matches(".*sh -\\w?c .*")
						&& !setup.versions().isBefore("keepalived", 2)) {
					verdict.found(Severity.OUTAGE, impact, tracked.command().line(),
							"script \"/etc/keepalived/check.sh\"");
				}
				else if (tracked.script().tests() == CheckScript.Tests.NOTHING) {
					verdict.found(Severity.OUTAGE, impact, tracked.script().line(),
							(tracked.script().line() == tracked.command().line())
									? "script \"/usr/bin/curl -fsS -m 2.8 -o /dev/null <the same URL>\""
									: "exec /usr/bin/curl -fsS -m 2.8 -o /dev/null <the same URL>");
				}
				verdict.given(tracked.script().tests() != CheckScript.Tests.UNKNOWN, Need.SCRIPT);
			}
		}
	}

	/** In front of HAProxy, the address doesn't have to move when the leader changes. */
	private static Impact impact(Setup setup) {
		return setup.isDirect() ? Impact.DOUBT : Impact.INTENT;
	}

	private static void user(Setup setup, Verdict verdict) {
		for (VrrpInstance instance : verdict.given(setup.vrrp(), Need.KEEPALIVED)) {
			VrrpInstance.Globals globals = instance.globals();
			for (VrrpInstance.Tracked tracked : instance.tracked()) {
				Directive user = tracked.user().or(globals.user());
				if (globals.security().isPresent() && !user.isPresent()
						&& verdict.given(!instance.fragment(), Need.KEEPALIVED)) {
					verdict.found(Severity.OUTAGE, impact(setup), globals.security().line(),
							"script_user <an existing user>");
				}
				// Only root and the process's own user can signal it.
				if (user.word(1).matches("nobody|keepalived(_script)?")
						&& tracked.script().line().text().matches(".*\\b(killall|pkill) -0 .*")) {
					verdict.found(Severity.OUTAGE, (tracked.weight() == 0) ? Impact.DOUBT : impact(setup), user.line(),
							"script \"/usr/bin/pgrep -x <program>\"");
				}
			}
		}
	}

	private static void weights(Setup setup, Verdict verdict) {
		verdict.given(setup.vrrp(), Need.KEEPALIVED);
		Map<String, List<VrrpInstance>> sharing = byVip(setup);
		for (VrrpInstance instance : setup.writeVips()) {
			if (!instance.isOnlyWeighted()) {
				continue;
			}
			List<VrrpInstance> peers = peersOf(instance, sharing);
			if (!instance.preempts() || (verdict.given(!peers.isEmpty(), Need.PEER_KEEPALIVED)
					&& peers.stream().allMatch((peer) -> instance.priority(false) >= peer.priority(true)))) {
				verdict.found(instance.tracked().get(0).weightLine(), "weight 0");
				verdict.repair(() -> unweighted(setup, instance, verdict.wiring()));
			}
		}
	}

	/** Without a weight, a check that always fails takes the VIP from every host. */
	private static Change unweighted(Setup setup, VrrpInstance instance, Wiring wiring) {
		boolean works = instance.tracked()
			.stream()
			.allMatch((one) -> Set.of(CheckScript.Tests.LEADER, CheckScript.Tests.PROXY).contains(one.script().tests())
					&& !one.weightLine().text().contains("reverse"))
				&& !ConfigChecks.find("vip-check-ineffective").orElseThrow().run(setup, wiring).isFound()
				&& wiring.of("vip-check-cannot-pass").stream().noneMatch(Link::isFaulty);
		return works
				? Change
					.of(instance.tracked().stream().map((one) -> Edit.value(one.weightLine(), "weight", "0")).toList())
				: Change.NONE;
	}

	/** Keeps one instance for each file and VIP. */
	private static Map<String, List<VrrpInstance>> byVip(Setup setup) {
		Map<String, List<VrrpInstance>> sharing = new HashMap<>();
		Set<String> seen = new HashSet<>();
		setup.vrrp()
			.forEach((instance) -> keys(instance).filter((vip) -> seen.add(instance.file() + " " + vip))
				.forEach((vip) -> sharing.computeIfAbsent(vip, (first) -> new ArrayList<>()).add(instance)));
		return sharing;
	}

	/**
	 * If placeholders hide the VIP, the router id shows which instances belong together.
	 */
	private static Stream<String> keys(VrrpInstance instance) {
		return instance.vips().isEmpty()
				? Stream.of(instance.block().name() + " " + instance.block().get("virtual_router_id").last())
				: instance.vips().stream();
	}

	private static List<VrrpInstance> peersOf(VrrpInstance instance, Map<String, List<VrrpInstance>> sharing) {
		return keys(instance).limit(1)
			.flatMap((vip) -> sharing.getOrDefault(vip, List.of()).stream())
			.filter((peer) -> peer.file() != instance.file())
			.limit(MOST_PEERS)
			.toList();
	}

	private static void unreachable(Setup setup, Verdict verdict) {
		verdict.follow((link) -> !link.why().equals("address") ? "" : switch (link.program()) {
			case PGBOUNCER -> "listen_addr = *";
			case HAPROXY -> link.listener().shown().replaceFirst("\\S*(:\\d+)", "*$1");
			default -> "# Patroni then logs in from 127.0.0.1, so pg_hba must admit that.\n"
					+ link.listener().shown().replaceFirst("(?i)(listen\\W+)[\\w., -]+", "$10.0.0.0");
		});
		for (VrrpInstance instance : verdict.given(setup.vrrp(), Need.KEEPALIVED)) {
			Directive drops = instance.block()
				.get("no_accept")
				.or(instance.block().has("accept") ? Directive.ABSENT : instance.globals().strict());
			if (drops.isPresent() && !instance.isOwner() && !drops.word(1).matches("off|false|no")) {
				verdict.found(drops.line(), "# " + drops.word(0));
				verdict.repair(() -> Change.of(Edit.commentOut(drops.line())));
			}
		}
	}

	private static void peers(Setup setup, Verdict verdict) {
		verdict.follow((link) -> link.listener().shown());
		Map<String, List<VrrpInstance>> sharing = byVip(setup);
		for (VrrpInstance instance : verdict.given(setup.vrrp(), Need.KEEPALIVED)) {
			List<VrrpInstance> peers = verdict.given(peersOf(instance, sharing), Need.PEER_KEEPALIVED);
			VrrpInstance usual = Majority.of(
					Stream.concat(Stream.of(instance), peers.stream())
						.filter((one) -> !one.fragment())
						.sorted(Comparator.comparing(VrrpInstance::file))
						.toList(),
					(one) -> List.of(one.block().get("virtual_router_id").last(), one.version(), one.vips(),
							one.advertInterval(), start(one.block().block("authentication").get("auth_pass").word(1))))
				.orElse(instance);
			for (VrrpInstance peer : peers) {
				if (verdict.given(!instance.fragment() && !peer.fragment(), Need.KEEPALIVED)) {
					compare(instance, peer, peer == usual, verdict);
				}
			}
		}
	}

	private static void compare(VrrpInstance own, VrrpInstance peer, boolean usual, Verdict verdict) {
		Block block = own.block();
		Directive source = peer.block().get("unicast_src_ip");
		List<String> unicast = block.items("unicast_peer");
		if (!unicast.isEmpty() && Address.of(source.last()).isIp() && !unicast.contains(source.last())
				&& unicast.stream().noneMatch(Address::isPlaceholder)) {
			verdict.found(block.get("unicast_peer").line(), "unicast_peer {\n    " + source.last() + "\n    …\n}");
		}
		if (!usual) {
			return;
		}
		Directive id = peer.block().get("virtual_router_id");
		if (id.number(-1) >= 0 && block.get("virtual_router_id").number(id.number(0)) != id.number(0)) {
			verdict.found(block.get("virtual_router_id").line(), id.line().shown());
		}
		if (own.version() != peer.version()) {
			verdict.found(block.get("version").or(own.globals().version()).or(block.directive()).line(),
					"vrrp_version " + peer.version());
		}
		if (!own.vips().equals(peer.vips())) {
			verdict.found(block.get("virtual_ipaddress").line(),
					"virtual_ipaddress {\n    <the same addresses on every host>\n}");
		}
		if (own.version() == 2 && own.advertInterval() != peer.advertInterval()) {
			verdict.found(block.get("advert_int").or(block.directive()).line(),
					"advert_int " + Math.round(peer.advertInterval()));
		}
		Directive password = block.block("authentication").get("auth_pass");
		String other = peer.block().block("authentication").get("auth_pass").word(1);
		if (own.version() == 2
				&& verdict.given(!Entry.isPlaceholder(password.word(1)) && !Entry.isPlaceholder(other), Need.PASSWORDS)
				&& !start(password.word(1)).equals(start(other))) {
			verdict.found(password.or(block.directive()).line(), "auth_pass <the same on every host>");
		}
	}

	/** Keepalived uses only a password's first eight characters. */
	private static String start(String password) {
		return password.startsWith("<hidden") ? password : password.substring(0, Math.min(8, password.length()));
	}

	private static void json(Setup setup, Verdict verdict) {
		List<CheckScript> scripts = Stream
			.concat(setup.vrrp()
				.stream()
				.flatMap((instance) -> instance.tracked().stream())
				.map(VrrpInstance.Tracked::script), setup.vrrp().isEmpty() ? setup.scripts().stream() : Stream.of())
			.toList();
		// Patroni 4 renamed the role from master to primary.
		String absent = setup.versions().isBefore("patroni", 4) ? "primary" : "master";
		for (CheckScript script : verdict.given(scripts, Need.SCRIPT)) {
			verdict.given(script.tests() != CheckScript.Tests.UNKNOWN, Need.SCRIPT);
			if (script.tests() == CheckScript.Tests.ROLE_IN_JSON) {
				boolean never = script.role().equals(absent);
				verdict.found(never ? Severity.OUTAGE : Severity.HYGIENE, never ? Impact.DOUBT : Impact.WEAK_DEFAULT,
						script.line(), CURL);
			}
		}
	}

}
