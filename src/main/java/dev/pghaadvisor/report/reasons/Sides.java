package dev.pghaadvisor.report.reasons;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.DesignForecast;
import dev.pghaadvisor.advice.OutageFigures;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.client.ReplicaReads;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.report.failures.SurvivalClaims;
import dev.pghaadvisor.report.view.OutageView;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;

/**
 * Compares the two designs side by side. The benefits listed for the full design were
 * measured in drills.
 */
public final class Sides {

	/** The failures that most clusters meet, most frequent first. */
	public static final List<Scenario> COMMON = List.of(Scenario.LEADER_POWEROFF, Scenario.POSTGRES_CRASH,
			Scenario.SWITCHOVER, Scenario.REPLICA_POWEROFF, Scenario.LEADER_NETSPLIT);

	private Sides() {
	}

	public static List<ReportView.Side> of(Recommendation recommendation) {
		return recommendation.explanation().designForecasts().stream().map(Sides::side).toList();
	}

	private static Message title(Assessment cluster) {
		if (cluster.shape().single()) {
			return Message.of(OtherSite.of(cluster.plan()).isPresent() ? "side.two-servers" : "title.one-server");
		}
		return Message.of(title(cluster.shape().design(), cluster.shape().entry()));
	}

	static ReportView.Side side(DesignForecast forecast) {
		Assessment cluster = forecast.assessment();
		Shape shape = cluster.shape();
		List<OutageView> outages = forecast.forecasts()
			.stream()
			.map((one) -> outage(one, figures(one, forecast)))
			.toList();
		if (shape.single()) {
			return OtherSite.of(cluster.plan()).isPresent() ? twoServers(outages) : oneServer(outages);
		}
		Design design = shape.design();
		SurvivalClaims claims = new SurvivalClaims(cluster.survival());
		return new ReportView.Side(design.id(), title(cluster), design == cluster.plan().shape().design(),
				shape.nodes().hosts(), parts(shape.nodes(), shape.entry()),
				Message.of(entryPoint(design, shape.entry())), claims.survives(), claims.doesNotSurvive(),
				texts(gains(cluster)), outages, forecast.measured(), whose(forecast));
	}

	/** The outage's tile already says so if its own runs are from an earlier release. */
	private static Message whose(DesignForecast forecast) {
		boolean unsaid = !forecast.leaderFailure().earlierFiles() && forecast.forecasts()
			.stream()
			.filter((one) -> COMMON.contains(one.scenario()) || one.scenario() == Scenario.SITE_CUT)
			.anyMatch((one) -> one.earlierFiles() && !one.runs().isEmpty());
		boolean measured = forecast.forecasts().stream().anyMatch((one) -> !one.runs().isEmpty());
		return Message.of(measured ? "outage.whose" : "outage.whose-unmeasured")
			.then(unsaid ? Message.of("outage.earlier-release") : Message.NONE);
	}

	private static ReportView.Side oneServer(List<OutageView> outages) {
		return new ReportView.Side(Design.SIMPLE.id(), Message.of("title.one-server"), true, 1,
				texts("side.one-server.parts"), Message.of("side.entry.server"), texts("side.server-survives"),
				texts("side.one-server.stops"), texts("side.fewest"), outages, List.of(),
				Message.of("outage.whose-server"));
	}

	private static ReportView.Side twoServers(List<OutageView> outages) {
		return new ReportView.Side(Design.SIMPLE.id(), Message.of("side.two-servers"), true, 2,
				texts("side.two-servers.parts"), Message.of("side.entry.leading-server"), texts("side.server-survives"),
				texts("side.two-servers.stops"), texts("side.fewest"), outages, List.of(),
				Message.of("outage.whose-server"));
	}

	private static String title(Design design, ClientAccess entry) {
		boolean simple = design == Design.SIMPLE;
		return switch (entry) {
			case KEEPALIVED -> simple ? "side.title.simple-vip" : "side.title.full-vip";
			case CLOUD_LB, EXTERNAL_LB -> simple ? "side.title.simple-balancer" : "side.title.full-balancer";
			case DIRECT -> "side.title.server";
			case MULTI_HOST -> simple ? "side.title.simple-drivers" : "side.title.full-drivers";
		};
	}

	private static String entryPoint(Design design, ClientAccess entry) {
		boolean simple = design == Design.SIMPLE;
		return switch (entry) {
			case KEEPALIVED -> simple ? "side.entry.vip-on-leader" : "side.entry.vip-on-proxy";
			case CLOUD_LB, EXTERNAL_LB -> "side.entry.balancer";
			case DIRECT -> "side.entry.server";
			case MULTI_HOST -> simple ? "side.entry.databases" : "side.entry.proxies";
		};
	}

	private static String[] gains(Assessment cluster) {
		boolean readsContinue = cluster.reads() == ReplicaReads.CONTINUE && !cluster.shape().entryOnDatabaseHosts();
		return switch (cluster.waitingQuery()) {
			case BALANCER -> new String[] { "side.fewest", "side.no-proxy" };
			case HANGS -> new String[] { "side.fewest", "side.real-addresses", "side.no-hop" };
			case OWN_HOSTS, SHARED_HOSTS -> new String[] { "side.closes",
					readsContinue ? "side.reads-continue" : "side.read-port", "side.own-routing" };
		};
	}

	private static List<Message> parts(Topology nodes, ClientAccess entry) {
		List<Message> parts = new ArrayList<>(List.of(Message.of("side.databases", nodes.databases()), etcd(nodes)));
		boolean full = nodes.design() == Design.FULL;
		if (entry == ClientAccess.KEEPALIVED) {
			parts.add(inFront(nodes, full ? Message.of("side.haproxy-and-keepalived") : Message.plain("Keepalived")));
			return parts;
		}
		if (full) {
			parts.add(inFront(nodes, Message.plain("HAProxy")));
		}
		parts.add(Message.of(entry.balanced() ? "side.balancer" : "side.drivers"));
		return parts;
	}

	private static Message inFront(Topology nodes, Message programs) {
		if (nodes.dedicated(Role.HAPROXY) > 0) {
			return Message.of("side.on-own-hosts", programs, nodes.dedicated(Role.HAPROXY));
		}
		boolean onSome = nodes.design() == Design.FULL && nodes.roles()
			.stream()
			.anyMatch((host) -> host.contains(Role.POSTGRESQL) && !host.contains(Role.HAPROXY));
		return Message.of(onSome ? "side.on-some-databases" : "side.on-databases", programs);
	}

	static Message etcd(Topology nodes) {
		int shared = nodes.etcdMembers() - nodes.dedicated(Role.ETCD);
		if (shared == 0) {
			return nodes.has(Role.ETCD) ? Message.of("side.etcd.apart", nodes.dedicated(Role.ETCD))
					: Message.of("side.etcd.existing");
		}
		if (shared == nodes.databases() && nodes.dedicated(Role.ETCD) <= 1) {
			return Message.of(nodes.hasWitness() ? "side.etcd.witness" : "side.etcd.shared", shared);
		}
		return Message.of("side.etcd.mixed", nodes.etcdMembers(), shared);
	}

	private static List<Message> texts(String... keys) {
		return Stream.of(keys).map((key) -> Message.of(key)).toList();
	}

	/**
	 * No formula predicts when the replicas follow a switchover, so the recordings give
	 * its usual time.
	 */
	private static OutageFigures figures(Forecast forecast, DesignForecast design) {
		OutageFigures calculated = OutageFigures.of(forecast, design.assessment());
		if (forecast.scenario() != Scenario.SWITCHOVER) {
			return calculated;
		}
		return design.tested(Scenario.SWITCHOVER)
			.map((tested) -> calculated.withUsual(tested.words()))
			.orElse(calculated);
	}

	private static OutageView outage(Forecast forecast, OutageFigures figures) {
		return new OutageView(forecast.scenario().id(), forecast.scenario().title(), forecast.best(),
				forecast.expected(), forecast.worst(), forecast.unbounded(), forecast.clientSees(), forecast.how(),
				forecast.evidence(), forecast.recording(),
				forecast.runs()
					.stream()
					.map((run) -> new OutageView.Run(run.client(), run.outageSeconds(), run.lostWrites(), run.saw()))
					.toList(),
				forecast.lanes()
					.stream()
					.map((lane) -> new OutageView.Expected(lane.client(), lane.lane().toString()))
					.toList(),
				new OutageView.Figures(figures.boundSeconds(), figures.usually(), figures.atMost(), figures.range()),
				forecast.waitsForRewind());
	}

}
