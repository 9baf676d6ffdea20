package dev.pghaadvisor.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.advice.Evaluation;
import dev.pghaadvisor.advice.PlanDecision;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Remedy;
import dev.pghaadvisor.advice.layout.Cause;
import dev.pghaadvisor.advice.layout.Subject;
import dev.pghaadvisor.forecast.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Disk;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.Hardware;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.text.Message;

/**
 * Words what the plan's decisions do to the cluster. Each sentence goes to the question
 * behind it.
 */
final class DecisionEffects {

	private static final int USUAL_HOSTS = 3;

	private final Recommendation recommendation;

	private final ClusterPlan plan;

	private final Nodes nodes;

	private final Answers answers;

	private final List<Line> lines = new ArrayList<>();

	private final List<Alternative> alternatives = new ArrayList<>();

	record Line(String question, Message words) {
	}

	/** Another cluster that meets the same requirements. */
	record Alternative(String question, Remedy remedy) {
	}

	DecisionEffects(Recommendation recommendation, ClusterPlan plan) {
		this.recommendation = recommendation;
		this.plan = plan;
		this.nodes = plan.shape().nodes();
		this.answers = plan.advice().answers();
		Evaluation evaluation = recommendation.evaluation();
		hardware();
		timers(evaluation.decision(Subject.TIMERS));
		replication(evaluation.decision(Subject.REPLICATION));
		reads();
		machines(evaluation.decision(Subject.MACHINES));
		secondSite(evaluation.decision(Subject.SECOND_SITE));
		say("network", "entry." + evaluation.decision(Subject.ENTRY_POINT).choice());
		backups(evaluation.decision(Subject.BACKUPS));
		say("hosts", "machines.total", OtherSite.of(plan).map(OtherSite::total).orElse(plan.allHosts().size()));
		if (evaluation.decision(Subject.DESIGN).cause() instanceof Cause.ByRequest) {
			say("hosts", "design.own." + this.nodes.design().id());
		}
	}

	List<Line> lines() {
		return this.lines;
	}

	List<Alternative> alternatives() {
		return this.alternatives;
	}

	private void hardware() {
		Hardware host = Hardware.of(this.plan.inventory());
		say("workload", "hardware", host.cores(), host.memoryGb(), Disk.dataGb(this.plan));
	}

	private void timers(PlanDecision decision) {
		if (this.nodes.single()) {
			return;
		}
		boolean forLimit = decision.cause() instanceof Cause.ByRule by && by.rule().answers().containsKey("rto");
		say("rto", forLimit ? "timers.for-limit" : "timers", decision.choice());
	}

	private void replication(PlanDecision decision) {
		Synchronous mode = this.plan.synchronous();
		if (mode.on() && !this.plan.unsafeSettings().isEmpty()) {
			say("rpo", "replication.undone", String.join(", ", this.plan.unsafeSettings()));
			return;
		}
		say("rpo", "replication." + decision.choice(), mode.nodeCount());
		if (this.nodes.single()) {
			return;
		}
		whyThisMode(decision.cause(), mode);
		if (mode.strict() && this.plan.shape().platform().installed()) {
			say("rpo", "replication.helper");
		}
		if (!mode.on() && this.answers.is("rpo", "minutes") && !this.answers.isAsked("replication")) {
			offer("rpo", this.recommendation.explanation().otherMode("strict"));
		}
	}

	private void whyThisMode(Cause cause, Synchronous mode) {
		if (cause instanceof Cause.ByNeed need) {
			say("rpo", "replication.for-need", title(need));
		}
		else if (cause instanceof Cause.ByRequest) {
			say("replication", "replication.chosen");
		}
		else if (!mode.on()) {
			verdict("rpo").filter(Requirement::met).ifPresent((met) -> say("rpo", "replication.within-limit"));
		}
		else if (this.answers.is("rpo", "zero")) {
			say("rpo", "replication.for-zero-loss");
		}
		else {
			say("rpo", "replication.beyond-need");
			offer("rpo", this.recommendation.explanation().otherMode("by-need"));
		}
	}

	private void reads() {
		Message reads = verdict("read-scaling").map(Requirement::reason).orElseGet(() -> Message.of("row.no-reads"));
		this.lines.add(new Line("read-scaling", reads));
		if (this.plan.shape().hasReportingReplica()) {
			say("reporting", "reporting");
		}
	}

	private void machines(PlanDecision decision) {
		Cause cause = decision.cause();
		say("host-failures", "machines." + databaseHosts(), this.nodes.databases());
		if (this.nodes.etcdMembers() > USUAL_HOSTS) {
			say("host-failures", "machines.voters", this.nodes.etcdMembers(), this.nodes.dedicated(Role.ETCD));
		}
		String question = questionBehind(cause);
		boolean separated = false;
		for (Role role : List.of(Role.ETCD, Role.HAPROXY)) {
			if (Order.hasOwnHosts(this.nodes, role)) {
				say(question, "machines.own-" + role.id(), this.nodes.dedicated(role));
				separated = true;
			}
		}
		if (cause instanceof Cause.ByNeed need) {
			say(question, "machines.for-need", need.loser().machines(), title(need));
		}
		else if (cause instanceof Cause.ByRequest) {
			say(question, "machines.given");
		}
		else if (separated) {
			whySeparate(question);
		}
	}

	private String databaseHosts() {
		if (this.nodes.single()) {
			return "server";
		}
		if (!this.nodes.has(Role.ETCD)) {
			return "existing-etcd";
		}
		if (this.nodes.databases() == 2) {
			return this.nodes.hasWitness() ? "witness" : "pair";
		}
		if (this.nodes.databases() > USUAL_HOSTS) {
			return "spare";
		}
		return (this.nodes.dedicated(Role.ETCD) == 0) ? "three" : "three-databases";
	}

	/**
	 * Separate layers were asked for, are needed for the network, or go beyond the
	 * requirements.
	 */
	private void whySeparate(String question) {
		if (this.answers.is("layers", "separate")) {
			say("layers", "machines.asked-apart");
			return;
		}
		if (this.answers.is("network", "routed") && this.plan.shape().entry() == ClientAccess.KEEPALIVED) {
			say("network", "machines.subnet");
		}
		Optional<Remedy> fewer = this.recommendation.explanation().fewerMachines();
		if (fewer.isPresent()) {
			say(question, "machines.precaution");
		}
		offer(question, fewer);
	}

	private static String questionBehind(Cause cause) {
		if (cause instanceof Cause.ByNeed need) {
			return need.question();
		}
		if (cause instanceof Cause.ByRule by) {
			return by.rule().answers().keySet().stream().findFirst().orElse("hosts");
		}
		return "hosts";
	}

	private void secondSite(PlanDecision decision) {
		int hosts = OtherSite.of(this.plan).map((other) -> other.shape().nodes().hosts()).orElse(0);
		boolean oneSite = this.answers.is("sites", "one");
		String key = switch (decision.choice()) {
			case "none" -> oneSite ? "one" : "unused";
			case "server" -> oneSite ? "second-server" : "server";
			default -> decision.choice();
		};
		say("sites", "sites." + key, hosts);
	}

	private void backups(PlanDecision decision) {
		say("backups", "backups." + decision.choice());
		if (decision.cause() instanceof Cause.ByNeed need) {
			this.lines.add(new Line("backups", Message.of("search.because", title(need))));
		}
	}

	private Optional<Requirement> verdict(String question) {
		return this.recommendation.requirements().stream().filter((one) -> one.question().equals(question)).findFirst();
	}

	private static Message title(Cause.ByNeed need) {
		return Message.of("requirement." + need.question());
	}

	private void say(String question, String key, Object... arguments) {
		this.lines.add(new Line(question, Message.of("row." + key, arguments)));
	}

	private void offer(String question, Optional<Remedy> remedy) {
		remedy.ifPresent((one) -> this.alternatives.add(new Alternative(question, one)));
	}

}
