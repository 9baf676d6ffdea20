package dev.pghaadvisor.review.check;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.RestPath;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.VipManager;
import dev.pghaadvisor.review.edit.Change;
import dev.pghaadvisor.review.edit.Edit;

/** Compares vip-manager's settings with Patroni's. */
final class VipManagerChecks {

	static final List<ConfigCheck> ALL = List
		.of(new ConfigCheck("vip-manager-mismatch", Severity.OUTAGE, Impact.NO_WRITES, Remedy.RESTART,
				"https://github.com/cybertec-postgresql/vip-manager#configuration", VipManagerChecks::mismatch));

	private VipManagerChecks() {
	}

	private static void mismatch(Setup setup, Verdict verdict) {
		verdict.follow((link) -> link.listener().shown());
		Set<String> hosts = setup.databaseHosts();
		Set<String> values = new HashSet<>();
		for (VipManager manager : verdict.given(setup.companions().vipManagers(), Need.VIP_MANAGER)) {
			if (manager.ip().isSet() && hosts.contains(manager.ip().word())) {
				verdict.found(manager.ip().line(), "ip: <an address that no host has>");
			}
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
