package dev.pghaadvisor.report.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.report.reasons.Arguments;
import dev.pghaadvisor.report.reasons.Rivals;
import dev.pghaadvisor.report.view.Opening;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.text.Message;

/**
 * Words the verdict without figures, which the cards and the chart have.
 */
public final class Openings {

	private Openings() {
	}

	public static Opening of(Recommendation recommendation, Assessment cluster) {
		Opening opening = ofDesign(recommendation, cluster);
		return Caveat.of(recommendation, cluster.plan()).map((caveat) -> caveat.before(opening)).orElse(opening);
	}

	private static Opening ofDesign(Recommendation recommendation, Assessment cluster) {
		ClusterPlan plan = cluster.plan();
		Optional<Finding> deciding = new Arguments(recommendation.advice()).deciding();
		Message reason = reason(recommendation, deciding, plan.shape().single());
		if (plan.shape().single()) {
			String kind = OtherSite.of(plan).isPresent() ? "two-servers" : "one-server";
			return new Opening(Message.of("opening." + (recommendation.keepsRunning() ? "keep." : "build.") + kind),
					setup(plan), Message.NONE, reason, Message.of("gain." + kind), serverPrice(cluster), false,
					ExistingServer.of(plan));
		}
		Message title = Message.of("opening." + urging(recommendation) + "." + plan.shape().design().id());
		Optional<Rivals> rivals = Rivals.of(recommendation).filter(Rivals::replicateAlike);
		long saved = rivals.map(Rivals::savedSeconds).orElse(0L);
		boolean full = plan.shape().design() == Design.FULL;
		Message gain = full ? fullGain(plan, deciding, saved) : Message.of("gain.no-proxy");
		Message price = full ? fullPrice(rivals.filter(Rivals::haveSameOutage).isPresent())
				: simplePrice(plan.shape(), saved);
		return new Opening(title, setup(plan), Message.NONE, reason, gain, price, Rivals.isClose(recommendation),
				ExistingServer.of(plan));
	}

	private static Message serverPrice(Assessment server) {
		if (OtherSite.of(server.plan()).isPresent()) {
			return Message.of("price.promotion");
		}
		return Message.of("price.one-server");
	}

	private static String urging(Recommendation recommendation) {
		Advice advice = recommendation.advice();
		if (recommendation.keepsRunning()) {
			return "keep";
		}
		if (advice.design() != advice.ruled()) {
			return recommendation.hasChosenDesign() ? "chosen" : "hosts";
		}
		// A report that offers a host list also shows a way to do without HAProxy.
		boolean avoidable = recommendation.warnings()
			.stream()
			.anyMatch((one) -> one.effect().fix().containsKey("drivers"));
		boolean essential = advice.design() == Design.FULL
				&& advice.findings().stream().anyMatch(Arguments::isEssential);
		return (essential && !avoidable) ? "need" : "recommend";
	}

	private static Message reason(Recommendation recommendation, Optional<Finding> deciding, boolean single) {
		Advice advice = recommendation.advice();
		if (recommendation.hasChosenDesign()) {
			return Message.of("reason.chosen-over-" + advice.ruled().id());
		}
		return KeyResults.overriding(recommendation)
			.or(() -> deciding.map((one) -> recommendation.explanation().lead(one).orElseGet(() -> withoutLead(one))))
			// One typed host leaves no rule that takes a side.
			.or(() -> advice.given().filter((any) -> single))
			.orElse(Message.of("reason.tie"));
	}

	/** The figures of a contest between the designs are in "Why this design". */
	private static Message withoutLead(Finding deciding) {
		return (deciding.effect() instanceof Effect.Prevail)
				? Message.of("reason." + deciding.rule(),
						Message.of("requirement." + deciding.answers().keySet().iterator().next()))
				: deciding.because();
	}

	private static Message fullGain(ClusterPlan plan, Optional<Finding> deciding, long saved) {
		Shape shape = plan.shape();
		if (shape.entry() == ClientAccess.MULTI_HOST && plan.advice().answers().is("drivers", "multi-host")) {
			return Message.of(plan.advice().answers().is("read-scaling", "none") ? ends(shape) : "gain.beyond-drivers");
		}
		if (decidedForFull(deciding, "read-scaling")) {
			return Message.of("gain.read-port");
		}
		if (shape.entry() == ClientAccess.MULTI_HOST && decidedForFull(deciding, "network")) {
			return Message.of("gain.any-host");
		}
		return Message.of((saved > 0) ? "gain.faster" : ends(shape));
	}

	private static String ends(Shape shape) {
		return (shape.entryOnDatabaseHosts() && shape.entry() != ClientAccess.KEEPALIVED) ? "gain.ends.shared"
				: "gain.ends";
	}

	private static boolean decidedForFull(Optional<Finding> deciding, String question) {
		return deciding.filter(
				(one) -> one.effect().side().equals(Optional.of(Design.FULL)) && one.answers().containsKey(question))
			.isPresent();
	}

	private static Message fullPrice(boolean asSlow) {
		return Message.of(asSlow ? "price.no-faster" : "price.program");
	}

	private static Message simplePrice(Shape shape, long saved) {
		if (saved < 0) {
			return Message.of("price.slower");
		}
		return Message.of(shape.entry().balanced() ? "price.balancer" : "price.later");
	}

	private static List<Message> setup(ClusterPlan plan) {
		Shape shape = plan.shape();
		Topology nodes = shape.nodes();
		Optional<OtherSite> other = OtherSite.of(plan);
		int proxies = nodes.dedicated(Role.HAPROXY);
		int voters = nodes.hosts() - nodes.databases() - proxies;
		List<Message> setup = new ArrayList<>();
		count(setup, "databases", nodes.databases());
		count(setup, "proxies", proxies);
		count(setup, nodes.etcdOnDatabaseHosts() ? "witnesses" : "voters", voters);
		count(setup, "standby", other.map((site) -> site.shape().nodes().hosts()).orElse(0));
		count(setup, "backups", shape.extraBackupHost() ? other.map(OtherSite::backupHosts).orElse(1) : 0);
		setup.add(Message.of("opening.name", shape.platform().distribution().title()));
		setup.add(Message.of("opening.name", "PostgreSQL " + shape.platform().postgresql()));
		return setup;
	}

	private static void count(List<Message> setup, String kind, int hosts) {
		if (hosts > 0) {
			setup.add(Message.of("opening.hosts." + kind, hosts));
		}
	}

}
