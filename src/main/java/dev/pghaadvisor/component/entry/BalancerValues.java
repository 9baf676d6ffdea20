package dev.pghaadvisor.component.entry;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Flow;
import dev.pghaadvisor.plan.Flow.Party;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.Probes;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.shape.Balancer;

/**
 * The load balancer settings shown in the README.
 *
 * @param plan a plan that uses a load balancer
 */
public record BalancerValues(ClusterPlan plan) {

	private static final String GROUP = "the load balancer's group";

	/** The load balancer's probe interval and threshold. */
	public Probes probes() {
		return Objects.requireNonNull(this.plan.inventory().probes(), "Nothing probes these hosts");
	}

	/** The protocol that the load balancer uses for probes. */
	public String protocol() {
		return (this.plan.haproxy() == null && this.plan.transport() == Transport.TLS) ? "HTTPS" : "HTTP";
	}

	/** The load balancer's targets as a list of host:port pairs. */
	public String targets(int port) {
		return this.plan.write().hosts().stream().map((host) -> host + ":" + port).collect(Collectors.joining(", "));
	}

	/** Subnets that the load balancer's probes can come from. */
	public String probeNetworks() {
		return this.plan.subnets().probes().stream().map(Cidr::toString).collect(Collectors.joining(", "));
	}

	/**
	 * Returns whether probes are allowed from all application subnets because the load
	 * balancer's subnets are unknown.
	 */
	public boolean probedFromAnyApplication() {
		return probes().networks().isEmpty()
				&& this.plan.subnets().probes().equals(this.plan.inventory().applicationCidrs());
	}

	/** One listener for each port that the plan offers to applications. */
	public List<Listener> listeners() {
		int writes = this.plan.write().port();
		String path = (this.plan.haproxy() == null) ? "/primary" : "/alive";
		List<Listener> listeners = new ArrayList<>();
		this.plan.flows()
			.stream()
			.filter((flow) -> flow.from() == Party.APPLICATIONS)
			.sorted(Comparator.comparing((flow) -> flow.port() != writes))
			.forEach((flow) -> listeners.add(new Listener(flow.port(), flow.port(), purpose(flow), path, true)));
		if (this.plan.readRouting().throughBalancer()) {
			// Google's passthrough load balancer can't change the port.
			boolean same = this.plan.balancer() == Balancer.GCP;
			listeners.add(new Listener(same ? writes : Ports.BALANCER_READ, writes,
					same ? "reads, on a second address" : "reads", this.plan.readRouting().probe(), false));
		}
		return listeners;
	}

	private String purpose(Flow flow) {
		return (flow.port() != this.plan.unpooled().port()) ? flow.purpose().english()
				: this.plan.shape().addOns().pooled() ? "writes without the pooler" : "writes";
	}

	/** The port that the load balancer probes. */
	public int probePort() {
		return this.plan.flows()
			.stream()
			.filter((flow) -> flow.from() == Party.BALANCER)
			.findFirst()
			.orElseThrow()
			.port();
	}

	/** Ports that applications connect to. */
	public String listenerPorts() {
		return listed(listeners().stream().map(Listener::port));
	}

	/** Ports that the load balancer connects to, for sessions and probes. */
	public String targetPorts() {
		return listed(Stream.concat(listeners().stream().map(Listener::target), Stream.of(probePort())));
	}

	private static String listed(Stream<Integer> ports) {
		return ports.distinct()
			.sorted()
			.map(String::valueOf)
			.collect(Collectors.joining(", "))
			.replaceFirst(", (\\d+)$", " and $1");
	}

	/** The sources that the network must let through to the hosts, by TCP port. */
	public Map<Integer, Set<String>> allowed() {
		Map<Integer, Set<String>> allowed = new TreeMap<>();
		BiConsumer<Integer, List<String>> allow = (port, sources) -> sources
			.forEach((source) -> allowed.computeIfAbsent(port, (first) -> new LinkedHashSet<>()).add(source));
		for (Flow flow : this.plan.flows()) {
			this.plan.allHosts()
				.stream()
				.filter(flow.to()::includes)
				.forEach((host) -> allow.accept(port(flow, host), sources(flow)));
		}
		this.plan.inboundBeyondFlows().forEach((rule) -> allow.accept(rule.port(), quoted(rule.sources())));
		return allowed;
	}

	private int port(Flow flow, Host host) {
		Integer ssh = this.plan.inventory().host(host.name()).find(InventoryFields.HOST_SSH_PORT);
		return (flow.port() == Ports.SSH && ssh != null) ? ssh : flow.port();
	}

	private List<String> sources(Flow flow) {
		// AWS replaces the address of each client, and its rules can name a group.
		boolean grouped = this.plan.balancer() == Balancer.AWS;
		return switch (flow.from()) {
			case ANYWHERE -> List.of("your machine");
			case BALANCER -> grouped ? List.of(GROUP) : quoted(this.plan.subnets().probes());
			case APPLICATIONS -> !grouped ? quoted(this.plan.subnets().all())
					: Stream.concat(Stream.of(GROUP), quoted(bypassing(flow)).stream()).toList();
			case MONITORING -> quoted(this.plan.inventory().get(InventoryFields.MONITORING_CIDRS));
			case EVERY_HOST, POSTGRESQL, ETCD, HAPROXY, KEEPALIVED, PGBACKREST -> List.of("the cluster's hosts");
		};
	}

	/** Without HAProxy, reports connect straight to their replica. */
	private List<Cidr> bypassing(Flow flow) {
		return (flow.port() == Ports.POSTGRESQL && this.plan.shape().hasReportingReplica()) ? this.plan.subnets().all()
				: List.of();
	}

	private static List<String> quoted(List<?> networks) {
		return networks.stream().map((network) -> "`" + network + "`").toList();
	}

	/**
	 * A port of the load balancer.
	 *
	 * @param target the port on the hosts
	 * @param path the path of the probe
	 * @param closes whether sessions to an unhealthy target should be closed
	 */
	public record Listener(int port, int target, String purpose, String path, boolean closes) {
	}

}
