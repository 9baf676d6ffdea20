package dev.pghaadvisor.report.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.report.machines.Machines;
import dev.pghaadvisor.report.view.Drawing;
import dev.pghaadvisor.report.view.ReportView.Machine;
import dev.pghaadvisor.text.Message;

/** Lays out a cluster's layers, for a page or as plain text. */
public record Diagram(Drawing drawing) {

	/** More hosts don't fit side by side on a phone, so they wrap. */
	private static final int MOST_COLUMNS = 4;

	private static final int WRAPPED_COLUMNS = 3;

	/**
	 * A host's box.
	 *
	 * @param job the end of its label's key, which is also its CSS class
	 */
	public record Node(Machine machine, String job) {

		public Message label() {
			return Message.of("drawn." + this.job);
		}

	}

	public static Drawing layers(ClusterPlan plan) {
		return new Drawing(withBucket(Machines.of(plan), plan.shape().addOns().s3()),
				entry(plan.shape().entry().id(), plan.inventory().vip().address().value()),
				plan.readRouting().throughBalancer() || plan.readRouting().byDrivers(),
				plan.shape().addOns().backedUp() ? Message.of("drawn.backups-cover",
						Message.of("duration.days", plan.inventory().get(InventoryFields.BACKUP_RETENTION_DAYS)))
						: Message.NONE,
				plan.shape().hasReportingReplica() ? plan.reportingHost().name().value() : "");
	}

	/** A design's layers, whose hosts only have numbers. */
	public static Drawing outline(Shape shape, boolean routesReads) {
		List<Set<Role>> hosts = shape.nodes().roles();
		List<Machine> machines = IntStream.range(0, hosts.size())
			.mapToObj((host) -> new Machine("" + host, "", hosts.get(host).stream().map(Role::id).toList(), ""))
			.toList();
		return new Drawing(machines, entry(shape.entry().id(), ""), routesReads, Message.NONE,
				shape.hasReportingReplica() ? "" + (shape.nodes().databases() - 1) : "");
	}

	/** Draws hosts that don't make a valid cluster yet. */
	public static Diagram of(List<Machine> machines, Message entry) {
		return new Diagram(new Drawing(machines, entry, false, Message.NONE, ""));
	}

	public static List<Machine> withBucket(List<Machine> hosts, boolean s3) {
		return s3 ? Stream.concat(hosts.stream(), Stream.of(new Machine("S3", "", List.of(), ""))).toList() : hosts;
	}

	/** Names an entry point by its id. */
	public static Message entry(String entry, String vip) {
		return switch (entry) {
			case "cloud-lb", "external-lb" -> Message.of("drawn.entry.balancer");
			case "direct", "multi-host" -> Message.of("drawn.entry." + entry);
			default -> vip.isEmpty() ? Message.of("drawn.entry.no-vip") : Message.of("drawn.entry.vip", vip);
		};
	}

	public Message entry() {
		return this.drawing.entry();
	}

	public Message backups() {
		return this.drawing.backups();
	}

	public boolean proxied() {
		return !hosts((host) -> host.has(Role.HAPROXY)).isEmpty();
	}

	/** The hosts that run HAProxy and no database. */
	public List<Machine> proxies() {
		return hosts((host) -> host.has(Role.HAPROXY) && !host.has(Role.POSTGRESQL));
	}

	/** Empty if the layer covers exactly the hosts that it is drawn on. */
	public String proxyHosts() {
		return unless(proxies().isEmpty() ? databaseHosts() : proxies(), Role.HAPROXY);
	}

	public int writePort() {
		return pooled() ? Ports.HAPROXY_POOLED : Ports.HAPROXY_WRITE;
	}

	public int readPort() {
		return Ports.HAPROXY_READ;
	}

	/** HAProxy's port for the reporting replica, or {@link Message#NONE}. */
	public Message reportsPort() {
		return Message.of("drawn.reports-port", Ports.HAPROXY_REPORTS).when(!this.drawing.reporting().isEmpty());
	}

	/** What PgBouncer does, or {@link Message#NONE} without it. */
	public Message pooler() {
		return (proxied() ? Message.of("drawn.pooler.writes") : Message.of("drawn.pooler", Ports.PGBOUNCER))
			.when(pooled());
	}

	private boolean pooled() {
		return !hosts((host) -> host.has(Role.PGBOUNCER)).isEmpty();
	}

	public List<Node> databases() {
		return databaseHosts().stream().map((host) -> new Node(host, databaseJob(host))).toList();
	}

	private String databaseJob(Machine host) {
		List<Machine> candidates = databaseHosts().stream().filter((one) -> !servesReports(one)).toList();
		if (servesReports(host)) {
			return "reports";
		}
		if (candidates.size() == 1) {
			return "server";
		}
		return host.equals(candidates.getFirst()) ? "leader" : "replica";
	}

	private boolean servesReports(Machine host) {
		return !this.drawing.reporting().isEmpty() && host.name().equals(this.drawing.reporting());
	}

	public int columns() {
		int hosts = databaseHosts().size();
		return (hosts > MOST_COLUMNS) ? WRAPPED_COLUMNS : Math.max(1, hosts);
	}

	/** An SVG path from the layer above to the leader. */
	public String writeWire() {
		return wires(proxied() ? 25 : 50, "leader") + wires(50, "server");
	}

	/** SVG paths to the replicas, if reads go there. */
	public String readWires() {
		if (!proxied()) {
			return this.drawing.routesReads() ? wires(50, "replica") : "";
		}
		return wires(75, "replica");
	}

	/** Only the first row of hosts has wires. */
	private String wires(int from, String job) {
		List<Node> nodes = databases();
		return IntStream.range(0, Math.min(columns(), nodes.size()))
			.filter((column) -> nodes.get(column).job().equals(job))
			.mapToObj((column) -> "M" + from + " 0V5H" + (100 * column + 50) / columns() + "V10")
			.collect(Collectors.joining());
	}

	/** Who chooses the leader. */
	public Message election() {
		if (databaseHosts().size() < 2) {
			return Message.of("drawn.election.none");
		}
		List<Machine> voters = hosts((host) -> host.has(Role.ETCD));
		if (voters.isEmpty()) {
			return Message.of("drawn.election.existing");
		}
		// Hosts that only vote have their own boxes.
		List<Machine> shared = voters.stream().filter(Diagram::takesConnections).toList();
		return shared.isEmpty() ? Message.of("drawn.election.apart") : shared.equals(databaseHosts())
				? Message.of("drawn.election.shared") : Message.of("drawn.election.some", names(voters));
	}

	/** The hosts that only vote or keep backups. */
	public List<Node> others() {
		return hosts((host) -> !takesConnections(host)).stream().map(this::node).toList();
	}

	public List<Node> standby() {
		return this.drawing.machines().stream().filter(Machine::onStandby).map(this::node).toList();
	}

	private Node node(Machine host) {
		boolean witness = databaseHosts().stream().anyMatch((one) -> one.has(Role.ETCD));
		String job = host.has(Role.POSTGRESQL) ? "replica" : host.has(Role.HAPROXY) ? "proxy" : !host.has(Role.ETCD)
				? "backups" : host.has(Role.PGBACKREST) ? "witness-and-backups" : witness ? "witness" : "etcd";
		return new Node(host.onStandby() ? new Machine(host.name(), host.address(), host.roles(), "") : host, job);
	}

	/** Draws the cluster as plain text, one line per layer. */
	public List<String> lines() {
		List<String> lines = new ArrayList<>(
				List.of(Message.of("drawing.applications").english(), "  |", this.drawing.entry().english(), "  |"));
		if (proxied()) {
			Message ports = Message.of("drawn.haproxy", names(hosts((host) -> host.has(Role.HAPROXY))), writePort(),
					readPort());
			lines.addAll(List.of(Message.joined(". ", List.of(ports, reportsPort())).english(), "  |"));
		}
		if (!pooler().equals(Message.NONE)) {
			lines.addAll(List.of(pooler().english(), "  |"));
		}
		lines.addAll(List.of(boxes(databases()), election().english()));
		if (!others().isEmpty()) {
			lines.addAll(List.of("", (boxes(others()) + " " + this.drawing.backups()).strip()));
		}
		if (!standby().isEmpty()) {
			lines.addAll(List.of("", Message.of("drawn.standby") + ":", boxes(standby())));
		}
		return lines;
	}

	private static String boxes(List<Node> nodes) {
		return nodes.stream()
			.map((node) -> "[" + node.machine().name() + ": " + node.label() + "]")
			.collect(Collectors.joining(" "));
	}

	private String unless(List<Machine> drawnOn, Role role) {
		List<Machine> hosts = hosts((host) -> host.has(role));
		return hosts.equals(drawnOn) ? "" : names(hosts);
	}

	private static String names(List<Machine> hosts) {
		return hosts.stream().map(Machine::name).collect(Collectors.joining(", "));
	}

	private static boolean takesConnections(Machine host) {
		return Stream.of(Role.POSTGRESQL, Role.HAPROXY).anyMatch(host::has);
	}

	private List<Machine> databaseHosts() {
		return hosts((host) -> host.has(Role.POSTGRESQL));
	}

	private List<Machine> hosts(Predicate<Machine> wanted) {
		return this.drawing.machines().stream().filter((host) -> !host.onStandby()).filter(wanted).toList();
	}

}
