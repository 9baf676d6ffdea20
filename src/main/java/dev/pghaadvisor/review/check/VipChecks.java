package dev.pghaadvisor.review.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.CheckScript;
import dev.pghaadvisor.review.config.Directive;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.RestPath;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.VipManager;
import dev.pghaadvisor.review.config.VrrpInstance;
import dev.pghaadvisor.review.edit.Change;
import dev.pghaadvisor.review.edit.Edit;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.review.path.Link;
import dev.pghaadvisor.review.path.Wiring;

/** Checks that the virtual IP goes where the service is. */
final class VipChecks {

	private static final String CURL = "/usr/bin/curl -fsS -m 2.8 -o /dev/null http://<this member>:8008/primary";

	private static final String LEADER_CHECK = "vrrp_script leader {\n    script \"" + CURL
			+ "\"\n    interval 1\n    timeout 3\n    fall 2\n    init_fail\n}";

	static final Map<String, BiConsumer<Setup, Verdict>> ALL = Map.of("vip-not-tied-to-leader", VipChecks::leader,
			"vip-check-ineffective", VipChecks::ineffective, "vip-script-user", VipChecks::user,
			"vip-weight-ineffective", VipChecks::weights, "vip-unreachable", VipChecks::unreachable,
			"vrrp-peers-differ", VipChecks::peers, "vip-check-reads-json", VipChecks::json, "vip-manager-mismatch",
			VipChecks::manager);

	private VipChecks() {
	}

	private static void leader(Setup setup, Verdict verdict) {
		verdict.given(setup.vrrp(), Need.KEEPALIVED);
		verdict.follow(LEADER_CHECK);
		for (VrrpInstance instance : setup.writeVips()) {
			// Even with working priorities, a replica holds the address while none leads.
			if (setup.isDirect() && instance.isOnlyWeighted() && instance.followsLeader()) {
				verdict.found(Severity.HYGIENE, instance.tracked().get(0).weightLine(), LEADER_CHECK);
				verdict.repair(() -> unweighted(setup, instance, verdict.wiring()));
			}
		}
	}

	private static void ineffective(Setup setup, Verdict verdict) {
		String tracking = "track_script {\n    <name of a vrrp_script>\n}";
		for (VrrpInstance instance : verdict.given(setup.vrrp(), Need.KEEPALIVED)) {
			if (instance.tracked().isEmpty() && instance.undefined().isEmpty() && !instance.otherChecks()
					&& verdict.given(!instance.fragment(), Need.KEEPALIVED)) {
				verdict.because("cause.untracked")
					.found(instance.block().get("track_script").or(instance.block().directive()).line(), tracking);
			}
			for (VrrpInstance.Tracked tracked : instance.tracked()) {
				String command = String.join(" ", tracked.command().words());
				if (command.matches(".*([|>]|&&).*") && !command.matches(".*sh -\\w?c .*")
						&& !setup.versions().isBefore("keepalived", 2)) {
					verdict.because("cause.no-shell")
						.found(tracked.command().line(), "script \"/etc/keepalived/check.sh\"");
				}
				else if (tracked.script().tests() == CheckScript.Tests.NOTHING) {
					verdict.because("cause.always-passes")
						.found(tracked.script().line(),
								(tracked.script().line() == tracked.command().line())
										? "script \"/usr/bin/curl -fsS -m 2.8 -o /dev/null <the same URL>\""
										: "exec /usr/bin/curl -fsS -m 2.8 -o /dev/null <the same URL>");
				}
				verdict.given(tracked.script().tests() != CheckScript.Tests.UNKNOWN, Need.SCRIPT);
			}
		}
	}

	private static void user(Setup setup, Verdict verdict) {
		for (VrrpInstance instance : verdict.given(setup.vrrp(), Need.KEEPALIVED)) {
			VrrpInstance.Globals globals = instance.globals();
			for (VrrpInstance.Tracked tracked : instance.tracked()) {
				Directive user = tracked.user().or(globals.user());
				if (globals.security().isPresent() && !user.isPresent()
						&& verdict.given(!instance.fragment(), Need.KEEPALIVED)) {
					verdict.because("cause.no-script-user")
						.found(globals.security().line(), "script_user <an existing user>");
				}
				if (user.word(1).matches("nobody|keepalived(_script)?")
						&& tracked.script().line().text().matches(".*\\b(killall|pkill) -0 .*")) {
					verdict.because("cause.cannot-signal").found(user.line(), "script \"/usr/bin/pgrep -x <program>\"");
				}
			}
		}
	}

	private static void weights(Setup setup, Verdict verdict) {
		verdict.given(setup.vrrp(), Need.KEEPALIVED);
		List<VrrpInstance> instances = setup.writeVips().stream().limit(Upload.MAX_FILES).toList();
		// That check already reports the same weight.
		boolean reported = verdict.wiring().of("vip-not-tied-to-leader").stream().anyMatch(Link::isFaulty);
		for (VrrpInstance instance : instances) {
			List<VrrpInstance> peers = instances.stream().filter(instance::isPeerOf).toList();
			if (instance.isOnlyWeighted() && verdict.given(!reported, Need.CAUSE)
					&& (!instance.preempts() || (verdict.given(!peers.isEmpty(), Need.PEER_KEEPALIVED)
							&& peers.stream().allMatch((peer) -> instance.priority(false) >= peer.priority(true))))) {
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

	private static void unreachable(Setup setup, Verdict verdict) {
		verdict.follow((link) -> !link.why().endsWith("address") ? "" : switch (link.program()) {
			case PGBOUNCER -> "listen_addr = *";
			case HAPROXY -> link.caller().shown().replaceFirst("\\S*(:\\d+)", "*$1");
			default -> "# Patroni then logs in from 127.0.0.1, so pg_hba must admit that.\n"
					+ link.caller().shown().replaceFirst("(?i)(listen\\W+)[\\w., -]+", "$10.0.0.0");
		});
		for (VrrpInstance instance : verdict.given(setup.vrrp(), Need.KEEPALIVED)) {
			Directive drops = instance.block()
				.get("no_accept")
				.or(instance.block().has("accept") ? Directive.ABSENT : instance.globals().strict());
			if (drops.isPresent() && !instance.isOwner() && !drops.word(1).matches("off|false|no")) {
				verdict.because("cause.drops-traffic").found(drops.line(), "# " + drops.word(0));
				verdict.repair(() -> Change.of(Edit.commentOut(drops.line())));
			}
		}
	}

	private static void peers(Setup setup, Verdict verdict) {
		verdict.given(setup.vrrp(), Need.KEEPALIVED);
		verdict.follow((link) -> link.why().equals("no-peer") ? "" : link.listener().shown());
	}

	private static void json(Setup setup, Verdict verdict) {
		List<CheckScript> scripts = new ArrayList<>(setup.scripts());
		scripts.removeIf((script) -> !setup.vrrp().isEmpty() && script.tests() != CheckScript.Tests.CALLBACK);
		setup.vrrp().forEach((instance) -> instance.tracked().forEach((one) -> scripts.add(one.script())));
		for (CheckScript script : verdict.given(scripts, Need.SCRIPT)) {
			verdict.given(script.tests() != CheckScript.Tests.UNKNOWN, Need.SCRIPT);
			boolean json = script.tests() == CheckScript.Tests.ROLE_IN_JSON;
			if (script.role().equals(setup.versions().absentRole())) {
				verdict.found(Severity.OUTAGE,
						(json && setup.versions().knows("patroni")) ? Impact.NO_WRITES : Impact.DOUBT, script.line(),
						json ? CURL : "");
			}
			else if (json) {
				verdict.found(script.line(), CURL);
			}
		}
	}

	private static void manager(Setup setup, Verdict verdict) {
		verdict.follow((link) -> link.listener().shown());
		Set<String> values = new HashSet<>();
		for (VipManager manager : verdict.given(setup.companions().vipManagers(), Need.VIP_MANAGER)) {
			if (manager.type().word().equals("patroni")) {
				// The key is then a path of the REST API.
				if (manager.key().isSet() && Set.of(RestPath.EVERY_MEMBER, RestPath.NOBODY)
					.contains(RestPath.of("GET", manager.key().text()))) {
					verdict.found(manager.key().line(), "trigger-key: /leader");
				}
			}
			else if (verdict.given(!setup.scope().isEmpty() && setup.patroni().get(0).namespace().matches("[\\w./-]+"),
					Need.WHOLE_PATRONI)) {
				key(setup, manager, verdict);
				Entry value = manager.value();
				// Without a value, vip-manager uses the host's name.
				if (verdict.given(value.isSet() && !Address.isPlaceholder(value.text()), Need.ADDRESSES) && (!values
					.add(manager.ip().text() + " " + value.text())
						|| (setup.members().stream().noneMatch((member) -> member.name().equals(value.word()))
								&& verdict.given(setup.members().size() >= ((setup.size() > 0) ? setup.size() : 3),
										Need.LIST)))) {
					verdict.found(value.line(), "trigger-value: <this member's name in Patroni>");
				}
			}
		}
	}

	private static void key(Setup setup, VipManager manager, Verdict verdict) {
		String leader = "/" + setup.patroni().get(0).namespace() + "/" + setup.scope() + "/leader";
		Entry key = manager.key();
		if (verdict.given(key.isSet() && !Address.isPlaceholder(key.text()), Need.VIP_MANAGER)
				&& !key.text().equals(leader) && !(setup.otherDcs().isPresent() && leader.equals("/" + key.text()))) {
			verdict.found(key.line(), "trigger-key: " + leader);
			// With another member's name, the file might belong to another cluster.
			verdict.repair(() -> setup.memberHosts().contains(manager.value().word())
					? Change.of(Edit.value(key.line(), "key", leader)) : Change.NONE);
		}
		String dcs = setup.otherDcs().orElse("etcd").toLowerCase(Locale.ROOT);
		if (manager.type().isSet() && !manager.type().word().startsWith(dcs)) {
			verdict.found(manager.type().line(), "dcs-type: " + dcs);
		}
	}

}
