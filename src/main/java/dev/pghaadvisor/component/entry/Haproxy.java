package dev.pghaadvisor.component.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.bundle.view.Value;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Flow;
import dev.pghaadvisor.plan.Flow.Party;
import dev.pghaadvisor.plan.HbaRule;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.Invariant;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.Reads;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.settings.HaproxyTimers;
import dev.pghaadvisor.plan.settings.ReadScaling;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Message;

/** HAProxy, which routes applications to the leader and to replicas. */
public final class Haproxy extends Component {

	/** The health checks' results, which a reload hands to the new worker. */
	public static final String STATE = "/run/haproxy.state";

	public Haproxy() {
		super("haproxy", Phase.ROUTING);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return shape.design() == Design.FULL;
	}

	@Override
	public void configure(HostView host, HostFiles.Builder files) {
		install(host, files);
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (host.is(Role.HAPROXY)) {
			Reads reads = Reads.of(host.plan());
			files.packages("haproxy")
				.user("haproxy")
				.file("/etc/haproxy/haproxy.cfg", "haproxy",
						Map.of("sessions", HaproxySessions.of(host.plan()), "reads", reads, "lag",
								new Value("lag", reads.limit(), reads.limitBecause())))
				.checkedBy("/usr/sbin/haproxy -c -f")
				.thenReload("haproxy.service")
				.restarting("haproxy", "100ms", "reload")
				.service("haproxy.service");
		}
	}

	/**
	 * Returns whether reads avoid a replica that has stopped streaming. That takes
	 * another health check, which only pays if applications read from replicas. Patroni
	 * 3.0.2 doesn't report the state.
	 */
	public static boolean prefersStreaming(ClusterPlan plan) {
		return plan.advice().answers().get(ReadScaling.CHOICE) != ReadScaling.NONE
				&& plan.shape().platform().has("patroni", "3.0.4");
	}

	@Override
	public List<Choice<?>> choices() {
		return Reads.CHOICES;
	}

	@Override
	public List<Flow> flows(Shape shape) {
		List<Flow> flows = new ArrayList<>(List.of(
				Flow.tcp(Party.APPLICATIONS, Party.HAPROXY, Ports.HAPROXY_WRITE, Message.of("port.writes")),
				Flow.tcp(Party.APPLICATIONS, Party.HAPROXY, Ports.HAPROXY_READ, Message.of("port.reads")),
				Flow.ofPlaybooks(Ports.HAPROXY_WRITE, Message.of("port.verify-and-drill")),
				Flow.ofPlaybooks(Ports.HAPROXY_READ, Message.of("port.verify")),
				Flow.tcp(Party.HAPROXY, Party.POSTGRESQL, Ports.POSTGRESQL, Message.of("port.applications")),
				Flow.tcp(Party.HAPROXY, Party.POSTGRESQL, Ports.PATRONI, Message.of("port.haproxy-checks")),
				Flow.tcp(Party.HAPROXY, Party.HAPROXY, Ports.HAPROXY_HEALTH, Message.of("port.other-haproxy"))));
		if (shape.entry().balanced()) {
			flows
				.add(Flow.tcp(Party.BALANCER, Party.HAPROXY, Ports.HAPROXY_HEALTH, Message.of("port.balancer-checks")));
		}
		return flows;
	}

	@Override
	public Map<Role, Set<Integer>> listens(Shape shape) {
		return Map.of(Role.HAPROXY, Set.of(Ports.HAPROXY_WRITE, Ports.HAPROXY_READ, Ports.HAPROXY_HEALTH));
	}

	@Override
	public List<HbaRule> access(ClusterPlan plan) {
		List<HbaRule> rules = new ArrayList<>();
		for (Host host : plan.with(Role.HAPROXY)) {
			rules.add(HbaRule.application(plan.inventory(), host.address() + "/32",
					"Applications connect through HAProxy on " + host.name() + "."));
		}
		return rules;
	}

	@Override
	public List<Invariant> invariants() {
		return List.of(
				new Invariant("sessions-leave-before-the-next-leader",
						"HAProxy must mark the old leader down before the leader's key can expire.",
						Haproxy::sessionsCloseInTime),
				new Invariant("haproxy-timers-where-haproxy-is",
						"Health check timers must be set if and only if the plan includes HAProxy.",
						Haproxy::timersWithHosts),
				new Invariant("queries-end-before-their-replica-is-late",
						"Otherwise, one query that delays replay would make the replica unavailable to new readers.",
						Haproxy::cutShort),
				new Invariant("applications-only-through-haproxy",
						"In the full design, applications must not bypass HAProxy, because it routes their "
								+ "connections and cuts them off from an old leader.",
						Haproxy::onlyThroughHaproxy));
	}

	private static String sessionsCloseInTime(ClusterPlan plan) {
		HaproxyTimers checks = plan.haproxy();
		int soonest = plan.patroni().earliestTakeover();
		return (checks == null || checks.slowestDown() < soonest) ? "" : String.format(Locale.ROOT,
				"HAProxy needs up to %.1f s >= ttl - loop_wait = %d s", checks.slowestDown(), soonest);
	}

	private static String timersWithHosts(ClusterPlan plan) {
		boolean hosts = !plan.with(Role.HAPROXY).isEmpty();
		return (hosts == (plan.haproxy() != null)) ? ""
				: hosts ? "HAProxy hosts without check timers" : "check timers without HAProxy hosts";
	}

	/** Checks that a query is cancelled before its replica exceeds the lag limit. */
	private static String cutShort(ClusterPlan plan) {
		if (plan.with(Role.HAPROXY).isEmpty() || Reads.ownDelay(plan).isPresent()) {
			return "";
		}
		int oldest = plan.advice().settings().value(Reads.OLDEST);
		String delay = plan.postgres().value("max_standby_streaming_delay");
		return (plan.postgres().seconds("max_standby_streaming_delay") < oldest) ? ""
				: "max_standby_streaming_delay %s >= oldest read %d s".formatted(delay, oldest);
	}

	private static String onlyThroughHaproxy(ClusterPlan plan) {
		if (plan.shape().design() == Design.SIMPLE) {
			return "";
		}
		return String.join("; ",
				plan.flows()
					.stream()
					.filter((flow) -> flow.from() == Party.APPLICATIONS && flow.to() != Party.HAPROXY)
					.map((flow) -> "applications reach port " + flow.port() + " of the " + flow.to().title())
					.toList());
	}

}
