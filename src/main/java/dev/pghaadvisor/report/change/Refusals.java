package dev.pghaadvisor.report.change;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.KeptServer;
import dev.pghaadvisor.plan.RoleSubnets;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.network.EtcdEndpoint;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.settings.ImportMethod;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.text.Message;

/** The changes that preflight.sh, reshape.yml or site.yml would refuse on the hosts. */
final class Refusals {

	private final Set<Message> found = new LinkedHashSet<>();

	private Refusals() {
	}

	static List<Message> of(SiteChange change, SettingChanges settings) {
		Refusals all = new Refusals();
		all.cluster(change);
		change.sites().forEach(all::site);
		RoleSubnets.refusal(change.then(), change.now()).ifPresent(all.found::add);
		all.add(!settings.lowered().isEmpty() && !settings.raised().isEmpty(), "opposite",
				String.join(", ", settings.lowered()), String.join(", ", settings.raised()));
		return List.copyOf(all.found);
	}

	/** What must stay as it is until the kept server has joined. */
	static List<Message> beforeJoin(SiteChange change) {
		Host kept = KeptServer.of(change.then()).orElseThrow().host();
		Refusals all = new Refusals();
		all.add(change.differs((plan) -> KeptServer.of(plan).map((server) -> server.host().address())), "kept-host",
				kept.name().value(), kept.address().value());
		all.add(change.differs((plan) -> plan.shape().platform().postgresql()), "join-first", kept.name().value());
		return List.copyOf(all.found);
	}

	private void cluster(SiteChange change) {
		Stream
			.of(InventoryFields.CLUSTER, InventoryFields.DATABASE, InventoryFields.APPLICATION_USER,
					InventoryFields.ETCD_NAMESPACE)
			.forEach((field) -> fixed(change, field.id(), (plan) -> plan.inventory().find(field)));
		fixed(change, "platform", (plan) -> plan.shape().platform().distribution());
		// After an import, the field can name the locale that the databases already have.
		if (change.now().advice().settings().value(ImportMethod.CHOICE) == ImportMethod.NONE) {
			fixed(change, "locale", (plan) -> plan.inventory().locale());
		}
		add(change.loses((plan) -> plan.transport() == Transport.TLS), "tls");
		Platform old = change.then().shape().platform();
		int version = change.now().shape().platform().postgresql();
		add(version < old.postgresql(), "downgrade");
		add(version > old.postgresql() && change.sites().stream().anyMatch(SiteChange::reshapes), "upgrade-alone");
		add(version > old.postgresql() && !old.pgdg()
				&& !change.differs((plan) -> plan.shape().platform().distribution()), "pgdg-first");
		add(change.differs((plan) -> plan.shape().hasExistingEtcd()) || change.now().shape().hasExistingEtcd()
				&& Collections.disjoint(endpoints(change.then()), endpoints(change.now())), "etcd");
	}

	private static List<String> endpoints(ClusterPlan plan) {
		return plan.inventory().get(InventoryFields.ETCD_ENDPOINTS).stream().map(EtcdEndpoint::hostAndPort).toList();
	}

	private void site(SiteChange site) {
		boolean second = site.now().inventory().isSecondSite();
		if (site.differs((plan) -> plan.shape().single()) || site.now().shape().single() && site.reshapes()) {
			add(true, second ? "standby" : "single");
			return;
		}
		fixed(site, "entry", (plan) -> plan.shape().entry());
		add(!site.renamed().isEmpty(), "rename", SiteChange.names(site.renamed()));
		if (site.then().shape().entry() == ClientAccess.KEEPALIVED && site.renamed().isEmpty()) {
			fixed(site, second ? "standbyVip" : "vip", (plan) -> plan.inventory().vip().address());
			add(!site.differs((plan) -> plan.inventory().vip().address())
					&& site.differs((plan) -> plan.inventory().virtualRouterId()), "fixed",
					Message.of("fixed.virtualRouterId"));
			fixed(site, "interface",
					(plan) -> site.keeping(Role.KEEPALIVED).stream().map(plan::networkInterface).toList());
		}
		add(site.differs((plan) -> plan.shape().design()) && !(site.toFull() && site.now().inventory().wasSimple()),
				"design");
		add(site.toFull() && (site.moves(Role.POSTGRESQL) || site.moves(Role.ETCD)), "full-alone");
		for (Role role : Topology.ASSIGNED) {
			// reshape.yml can replace the dead one of two database hosts, which no file
			// shows.
			int fewest = (role == Role.ETCD) ? 2 : 1;
			add(!site.stopping(role).isEmpty() && site.keeping(role).size() < fewest, "too-many",
					role.programs().get(0));
		}
	}

	private void fixed(SiteChange change, String field, Function<ClusterPlan, ?> value) {
		add(change.differs(value), "fixed", Message.of("fixed." + field));
	}

	private void add(boolean refused, String key, Object... arguments) {
		if (refused) {
			this.found.add(Message.of("refused." + key, arguments));
		}
	}

}
