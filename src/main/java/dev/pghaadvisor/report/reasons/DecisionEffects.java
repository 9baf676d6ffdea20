package dev.pghaadvisor.report.reasons;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.advice.Evaluation;
import dev.pghaadvisor.advice.Explanation;
import dev.pghaadvisor.advice.PlanDecision;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.layout.DecisionReason;
import dev.pghaadvisor.advice.layout.Subject;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.Reads;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.report.machines.Orders;
import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.text.Message;

/**
 * Words what the plan's decisions do to the cluster. Each sentence goes to the question
 * behind it.
 */
final class DecisionEffects {

	private static final int USUAL_HOSTS = 3;

	private final Recommendation recommendation;

	private final ClusterPlan plan;

	private final Topology nodes;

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

		timers(evaluation.decision(Subject.TIMERS));
		replication(evaluation.decision(Subject.REPLICATION));
		reads();
		machines(evaluation.decision(Subject.MACHINES));
		secondSite(evaluation.decision(Subject.SECOND_SITE));
		new Connecting(plan).sentences().forEach((sentence) -> this.lines.add(new Line("network", sentence)));
		backups(evaluation.decision(Subject.BACKUPS));

		if (evaluation.decision(Subject.DESIGN).cause() instanceof DecisionReason.ByRequest) {
			say("hosts", "design.own." + this.nodes.design().id());
		}
	}

	List<Line> lines() {
		return this.lines;
	}

	List<Alternative> alternatives() {
		return this.alternatives;
	}

	private void timers(PlanDecision decision) {
		if (!this.nodes.single() && decision.cause() instanceof DecisionReason.ByRule by
				&& by.rule().answers().containsKey("rto")) {
			PatroniTimers timers = this.plan.patroni();
			say("rto", "timers.short-lock", timers.ttl() - timers.loopWait(), timers.ttl());
		}
	}

	private void replication(PlanDecision decision) {
		Synchronous mode = this.plan.synchronous();
		if (mode.on() && !this.plan.unsafeSettings().isEmpty()) {
			say("rpo", "replication.undone", String.join(", ", this.plan.unsafeSettings()));
			return;
		}
		// The risks say what each mode can lose, and that strict mode stops writes.
		String key = switch (decision.choice()) {
			case "strict", "strict-sync" -> "always";
			case "quorum", "sync" -> "while-possible";
			case "async" -> "never";
			case "none" -> "local";
			default -> decision.choice();
		};
		say("rpo", "replication." + key, mode.nodeCount());
		if (this.nodes.single()) {
			return;
		}
		whyThisMode(decision.cause(), mode);
		if (mode.on() && !mode.quorum()) {
			say("rpo", "replication.picked");
		}

		if (!mode.on() && this.answers.is("rpo", "minutes") && !this.answers.isAsked("replication")) {
			offer("rpo", this.recommendation.explanation().otherMode("strict"));
		}
	}

	private void whyThisMode(DecisionReason cause, Synchronous mode) {
		if (mode.on() && !(cause instanceof DecisionReason.ByRequest)) {
			whyCommitsWait(cause);
		}
		if (cause instanceof DecisionReason.ByNeed need && need.loser().sketch().synchronous().strict()
				&& List.of("sites", "host-failures").contains(need.question())) {
			say("rpo", "replication.too-few-hosts");
		}
	}

	private void whyCommitsWait(DecisionReason cause) {
		if (this.answers.is("rpo", "zero")) {
			say("rpo", "replication.no-loss-allowed");
		}
		else if (cause instanceof DecisionReason.ByNeed need && need.question().equals("rpo")) {
			say("rpo", "replication.for-limit");
		}
		else {
			ourDefaultMode();
		}
	}

	private void ourDefaultMode() {
		Explanation others = this.recommendation.explanation();
		if (!this.answers.isAsked("without-standby")) {
			say("rpo", "replication.our-default");
		}
		Optional<Remedy> smaller = (this.nodes.hosts() <= USUAL_HOSTS) ? Optional.empty()
				: others.smallerWith("replication", "sync").or(() -> others.smallerWith("replication", "by-need"));
		offer("rpo", smaller.or(() -> others.otherMode("by-need")));
	}

	private String readPath() {
		if (verdict("read-scaling").filter(Requirement::met).isEmpty()) {
			return "leader";
		}
		if (this.nodes.single()) {
			return "standby";
		}
		return (this.nodes.has(Role.HAPROXY) || this.plan.shape().entry().balanced()) ? "own-string" : "drivers";
	}

	private void reads() {
		if (verdict("read-scaling").isPresent()) {
			say("read-scaling", "reads." + readPath());
			readAge();
			if (this.plan.shape().addOns().pooled() && this.nodes.has(Role.HAPROXY)) {
				say("read-scaling", "reads.unpooled");
			}
		}

		if (this.plan.shape().hasReportingReplica()) {
			say("reporting", "reports-apart");
		}
	}

	/** Only HAProxy and a load balancer ask how far a replica lags. */
	private void readAge() {
		if (readPath().equals("own-string")) {
			say("read-scaling", "reads.age", Reads.of(this.plan).oldest());
		}
		else if (!readPath().equals("leader")) {
			say("read-scaling", "reads.any-age");
		}
	}

	private void machines(PlanDecision decision) {
		DecisionReason cause = decision.cause();
		if (!this.nodes.single()) {
			say("host-failures", "machines." + databaseHosts(), this.nodes.databases());
		}
		if (this.nodes.etcdMembers() > USUAL_HOSTS) {
			say("host-failures", "machines.voters", this.nodes.etcdMembers());
		}
		if (this.answers.is("layers", "separate") && this.answers.isAsked("layers")) {
			// The user knows why, and the order lists the hosts.
			return;
		}
		String question = questionBehind(cause);
		boolean separated = false;
		for (Role role : List.of(Role.ETCD, Role.HAPROXY)) {
			if (Orders.hasOwnHosts(this.nodes, role)) {
				boolean forSubnet = role == Role.HAPROXY && this.answers.is("network", "routed")
						&& this.plan.shape().entry() == ClientAccess.KEEPALIVED;
				say(question, forSubnet ? "machines.haproxy-subnet" : "machines.own-" + role.id(),
						this.nodes.dedicated(role));
				separated = true;
			}
		}
		if (separated && !(cause instanceof DecisionReason.ByRequest)) {
			whySeparate(question, cause);
		}
	}

	private String databaseHosts() {
		if (!this.nodes.has(Role.ETCD)) {
			return "existing-etcd";
		}
		if (this.nodes.databases() == 2) {
			return this.nodes.hasWitness() ? "witness" : "pair";
		}
		if (this.nodes.databases() > USUAL_HOSTS) {
			return spareHosts();
		}
		return "three";
	}

	private String spareHosts() {
		if (this.plan.shape().hasReportingReplica()) {
			return "reports";
		}
		return (this.answers.is("sites", "two-and-witness") && this.nodes.databases() == USUAL_HOSTS + 1) ? "site-pairs"
				: "spare";
	}

	/**
	 * Separate layers shorten a failover, or go beyond the requirements.
	 */
	private void whySeparate(String question, DecisionReason cause) {
		if (this.answers.is("layers", "separate")) {
			return;
		}
		Optional<Remedy> fewer = this.recommendation.explanation().fewerMachines();
		if (fewer.isPresent()) {
			say(question, "machines.by-default");
		}
		else if (cause instanceof DecisionReason.ByNeed need && need.question().equals("rto")) {
			say(question, "machines.for-outage");
			offer(question, this.recommendation.explanation().smallerWith("rto", "minutes"));
		}
		offer(question, fewer);
	}

	private static String questionBehind(DecisionReason cause) {
		return switch (cause) {
			case DecisionReason.ByNeed need -> need.question();
			case DecisionReason.ByRule by -> by.rule().answers().keySet().stream().findFirst().orElse("hosts");
			default -> "hosts";
		};
	}

	private void secondSite(PlanDecision decision) {
		int hosts = OtherSite.of(this.plan).map((other) -> other.shape().nodes().hosts()).orElse(0);
		boolean oneSite = this.answers.is("sites", "one");
		if (oneSite && decision.choice().equals("none")) {
			// "When something fails" says what the loss of that site means.
			return;
		}
		String key = switch (decision.choice()) {
			case "none" -> "unused";
			case "server" -> oneSite ? "spare-server" : standbyServer();
			default -> decision.choice();
		};
		say("sites", "sites." + key, hosts);
		if (OtherSite.isInAnotherSite(this.plan)) {
			say("sites", "sites.one-writer");
		}
		else if (key.equals("stretched")) {
			say("sites", "sites.leader-stays");
		}
	}

	/** With a third site, only the lack of hosts prevents an automatic failover. */
	private String standbyServer() {
		return this.answers.is("sites", "two", "distant") ? "server" : "second-server";
	}

	private void backups(PlanDecision decision) {
		if (this.answers.is("backups", "own") && !this.plan.shape().addOns().backedUp()) {
			// A warning says that these are left to the user.
			return;
		}
		if (decision.cause() instanceof DecisionReason.ByNeed need && this.nodes.single()) {
			say("backups", "backups." + decision.choice());
			say("backups", "backups.for-requirement", Message.of("requirement." + need.question()));
		}
		// The order lists a backup host, a witness with backups and a bucket.
		else if (!List.of("host", "witness", "s3").contains(decision.choice())) {
			say("backups", "backups." + decision.choice());
		}
	}

	private Optional<Requirement> verdict(String question) {
		return this.recommendation.requirements().stream().filter((one) -> one.question().equals(question)).findFirst();
	}

	private void say(String question, String key, Object... arguments) {
		this.lines.add(new Line(question, Message.of("row." + key, arguments)));
	}

	private void offer(String question, Optional<Remedy> remedy) {
		remedy.ifPresent((one) -> this.alternatives.add(new Alternative(question, one)));
	}

}
