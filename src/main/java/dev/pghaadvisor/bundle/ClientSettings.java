package dev.pghaadvisor.bundle;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.view.EntryPoint;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.Reads;
import dev.pghaadvisor.plan.inventory.ImportedRole;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.text.Message;

/**
 * "Connect your application": for each framework and driver, the settings that end a wait
 * for a dead host. Pages and zips show the same ones, and the lab's suites
 * {@code clients} and {@code migrations} run them as printed.
 *
 * @param notes what applies to every driver
 * @param differences what works on a single server, but not in this cluster
 * @param drivers the snippets. Those with the same title belong together.
 */
public record ClientSettings(List<Message> notes, List<Message> differences, List<Driver> drivers) {

	/** A URL of node-postgres only takes one host. */
	private static final String NODE_URL = "node-url";

	/**
	 * The snippets of each section. Each has a template {@code guides/clients/ID.jte}.
	 */
	private static final List<List<String>> SECTIONS = List.of(List.of("spring", "sockets"), List.of("django"),
			List.of("rails"), List.of("laravel"), List.of("service", "unit"), List.of("libpq"), List.of("hikari"),
			List.of("jdbc"), List.of("node", NODE_URL), List.of("pgx"), List.of("asyncpg"), List.of("npgsql"));

	public ClientSettings {
		notes = List.copyOf(notes);
		differences = List.copyOf(differences);
		drivers = List.copyOf(drivers);
	}

	public record Driver(String id, Message title, String code, Message note) {
	}

	public static ClientSettings of(ClusterPlan plan) {
		EntryPoint entry = new EntryPoint(plan);
		return new ClientSettings(notes(entry), differences(entry),
				SECTIONS.stream()
					.flatMap((section) -> section.stream()
						.filter((snippet) -> !snippet.equals(NODE_URL) || entry.targets().size() == 1)
						.map((snippet) -> new Driver(snippet, Message.of("connect." + section.get(0)),
								Templates.render("guides/clients/" + snippet, Map.of("entry", entry)).strip(),
								note(snippet, entry))))
					.toList());
	}

	private static List<Message> notes(EntryPoint entry) {
		ClusterPlan plan = entry.plan();
		boolean balanced = plan.shape().entry().balanced();
		return present(Message.of("connect.why"), login(entry).then(Message.of("connect.authority").when(entry.tls())),
				Message.of("connect.sessions"), Message.of("connect.old-libpq").when(entry.tls() && !balanced),
				Message.of("connect.balancer")
					.when(entry.unnamed())
					.then(Message.of("connect.behind-balancer"))
					.when(balanced),
				Message.of("connect.reads", Ports.HAPROXY_READ).when(plan.haproxy() != null),
				Message.of("connect.hosts").when(entry.targets().size() > 1),
				Message.of("connect.migrations", entry.migrationPorts()).when(entry.pooled()),
				entry.listedLast()
					.map((host) -> Message.of("connect.leader-last", host.name().value()))
					.orElse(Message.NONE));
	}

	private static Message login(EntryPoint entry) {
		if (entry.importedRole().isPresent()) {
			return Message.of("connect.imported", entry.database(), entry.user());
		}
		return Message.of("connect.password")
			.then(Message.of("connect.import-unlisted", entry.database())
				.when(ImportedRole.isAsked(entry.plan().advice().settings())));
	}

	private static List<Message> differences(EntryPoint entry) {
		ClusterPlan plan = entry.plan();
		return present(Message.of("connect.unlogged").when(!plan.shape().single() || OtherSite.of(plan).isPresent()),
				lostCancels(plan), recoveryConflicts(plan),
				Message.of("connect.shared-sessions", entry.ports(), entry.migrationPorts())
					.when(entry.poolsTransactions()),

				Message.of("connect.quiet-sessions").when(plan.haproxy() != null),
				Message.of("connect.extensions", entry.database()), Message.of("connect.temp-files", entry.user()));
	}

	/** A cancel request can only go astray if the read port has a choice of servers. */
	private static Message lostCancels(ClusterPlan plan) {
		int replicas = plan.with(Role.POSTGRESQL).size() - (plan.shape().hasReportingReplica() ? 2 : 1);
		if (plan.haproxy() != null) {
			return Message.of("connect.cancels", Ports.HAPROXY_READ).when(replicas > 1);
		}
		return Message.of("connect.cancels", Ports.BALANCER_READ)
			.when(plan.readRouting().throughBalancer() && (replicas > 1 || Reads.of(plan).fallBack()));
	}

	private static Message recoveryConflicts(ClusterPlan plan) {
		boolean readsFromReplicas = plan.haproxy() != null || plan.readRouting().throughBalancer()
				|| plan.readRouting().byDrivers();
		int seconds = Reads.ownDelay(plan).orElseGet(() -> plan.advice().settings().value(Reads.STANDBY_DELAY));
		return Message.of("connect.conflicts", seconds).when(readsFromReplicas && seconds >= 0);
	}

	private static List<Message> present(Message... messages) {
		return Stream.of(messages).filter((message) -> !message.equals(Message.NONE)).toList();
	}

	private static Message note(String snippet, EntryPoint entry) {
		return switch (snippet) {
			case "service" -> Message.of("connect.service.note")
				.then(entry.tls() ? Message.of("connect.service.authority") : Message.NONE)
				.then(entry.plan().shape().addOns().pooled() ? Message.of("connect.service.pooled") : Message.NONE);
			case "django" -> Message.of("connect.from-environment").then(Message.of("connect.django.note"));
			case "laravel" -> (entry.tls() ? Message.of("connect.laravel.authority") : Message.NONE)
				.then(Message.of("connect.laravel.note"));
			case "rails" -> Message.of("connect.from-environment")
				.then(Message.of("connect.rails.note"))
				.then(Message.of("connect.rails.databases"))
				.then((entry.targets().size() > 1) ? Message.of("connect.rails.hosts") : Message.NONE);
			case "libpq" -> Message.of("connect.libpq.direct");
			case "node" -> Message.of("connect.node.note")
				.then(Message.of("connect.node.prisma"))
				.then(Message.of((entry.targets().size() == 1) ? "connect.node.url" : "connect.node.no-url"));
			case NODE_URL -> Message.of("connect.from-environment")
				.then(Message.of("connect.node-url.note"))
				.then(Message.of("connect.node-url.unnamed").when(entry.tls() && entry.unnamed()));
			default -> Message.of("connect." + snippet + ".note");
		};
	}

	/** The snippets, grouped by their framework or driver. */
	public List<List<Driver>> sections() {
		return List.copyOf(this.drivers.stream()
			.collect(Collectors.groupingBy(Driver::title, LinkedHashMap::new, Collectors.toList()))
			.values());
	}

}
