package dev.pghaadvisor.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.settings.ImportMethod;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.text.Message;

/**
 * The user's running server, which becomes a database host. It only votes in etcd until
 * its data has been imported, so nothing is converted in place.
 *
 * @param plan the final cluster
 */
public record KeptServer(ClusterPlan plan, Host host) {

	/** The bundle's folder for the cluster that runs until the server joins. */
	public static final String FOLDER = "interim";

	/** Returns empty unless this is the final cluster, and a host is marked. */
	public static Optional<KeptServer> of(ClusterPlan plan) {
		return marked(plan).filter((host) -> fits(host) && obstacle(plan).isEmpty())
			.map((host) -> new KeptServer(plan, host));
	}

	/** Returns the server if this is the interim cluster. */
	public static Optional<Host> awaitedBy(ClusterPlan plan) {
		return marked(plan).filter((host) -> !host.has(Role.POSTGRESQL));
	}

	private static Optional<Host> marked(ClusterPlan plan) {
		return plan.inventory()
			.find(InventoryFields.KEPT_HOST)
			.flatMap((name) -> plan.hosts().stream().filter((host) -> host.name().equals(name)).findFirst());
	}

	/**
	 * The preflight check only accepts an old data directory on a member of the cluster.
	 */
	private static boolean fits(Host host) {
		return host.has(Role.POSTGRESQL) && host.has(Role.ETCD);
	}

	/** Returns why no host of this cluster can be an existing server. */
	public static Optional<Message> obstacle(ClusterPlan plan) {
		ImportMethod method = plan.advice().settings().value(ImportMethod.CHOICE);
		if (method == ImportMethod.NONE) {
			return because("none");
		}
		if (!plan.shape().platform().installed()) {
			return because("files");
		}
		if (method != ImportMethod.PHYSICAL) {
			return because(plan.advice().answers().is("existing-data", "managed") ? "managed" : "other");
		}
		if (plan.shape().single()) {
			return because("single");
		}
		if (!plan.shape().etcdOnDatabaseHosts()) {
			return because("etcd");
		}
		return OtherSite.of(plan).flatMap((other) -> because("sites"));
	}

	private static Optional<Message> because(String reason) {
		return Optional.of(Message.of("existing.because." + reason));
	}

	/**
	 * @throws InvalidInventoryException if the marked host can't be kept
	 */
	public static void check(ClusterPlan plan) {
		Optional<HostName> name = plan.inventory().find(InventoryFields.KEPT_HOST);
		if (name.isEmpty() || of(plan).isPresent()) {
			return;
		}
		List<String> names = plan.hosts().stream().filter(KeptServer::fits).map((one) -> one.name().value()).toList();
		throw obstacle(plan)
			.map((reason) -> refusal(Message.of("field.kept-host.refused", reason),
					Message.of("field.kept-host.nothing")))
			.orElseGet(() -> refusal(Message.of("field.kept-host.unfit", name.get().value()),
					Message.of("valid.one-of", String.join(", ", names))));
	}

	private static InvalidInventoryException refusal(Message message, Message valid) {
		return new InvalidInventoryException(
				List.of(new InputError(InventoryFields.KEPT_HOST.id(), message, List.of(valid))));
	}

	/** The same cluster, in which this server runs nothing but etcd. */
	public ClusterPlan interim() {
		Shape last = this.plan.shape();
		List<Set<Role>> roles = new ArrayList<>(last.nodes().roles());
		roles.set(this.plan.hosts().indexOf(this.host), Set.of(Role.ETCD));
		// Reports and the loss of a site need the missing database host.
		Shape shape = new Shape(new Topology(roles), last.entry(), last.platform(), Placement.TOGETHER,
				new AddOns(last.addOns().pooler(), last.addOns().backups(), last.addOns().monitoring(), false));
		return ClusterPlan.of(FailoverLimits.withFewerReplicas(this.plan, shape, Message.of("setting.interim")), shape,
				this.plan.inventory(), this.plan.parts());
	}

}
