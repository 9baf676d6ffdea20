package dev.pghaadvisor.advice;

import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.advice.layout.DecisionReason;
import dev.pghaadvisor.advice.layout.Subject;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Standby;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;

/**
 * One thing that a plan decides, and why.
 *
 * @param choice the id of what was chosen, such as full-3 or strict
 */
public record PlanDecision(Subject subject, String choice, DecisionReason cause) {

	public PlanDecision {
		if (choice.isBlank()) {
			throw new IllegalArgumentException("The decision on " + subject.id() + " needs a choice");
		}
	}

	/**
	 * @param recorded the causes of the planner's own decisions. The rules and the
	 * answers record the others
	 */
	static PlanDecision of(Subject subject, ClusterPlan plan, Map<Subject, DecisionReason> recorded) {
		DecisionReason cause = recorded.get(subject);
		return new PlanDecision(subject, choice(subject, plan),
				(cause != null) ? cause : cause(subject, plan.advice()));
	}

	private static DecisionReason cause(Subject subject, Advice advice) {
		return switch (subject) {
			case DESIGN -> (advice.design() == advice.ruled()) ? new DecisionReason.BySuggestion()
					: new DecisionReason.ByRequest();
			case MACHINES -> ruleFor(Footprint.CHOICE.id(), advice);
			case REPLICATION -> advice.answers().is("replication", "by-need") ? ruleFor(Synchronous.MODE.id(), advice)
					: answerTo("replication", advice.answers());
			case TIMERS -> ruleFor("ttl", advice);
			case ENTRY_POINT -> ruleFor(ClientAccess.CHOICE.id(), advice);
			case SECOND_SITE -> ruleFor(Standby.CHOICE.id(), advice);
			case BACKUPS -> answerTo("backups", advice.answers());
		};
	}

	private static DecisionReason ruleFor(String setting, Advice advice) {
		return new DecisionReason.ByRule(advice.settings().reason(setting));
	}

	private static DecisionReason answerTo(String question, Answers answers) {
		return answers.isAsked(question) ? new DecisionReason.ByRequest() : new DecisionReason.BySuggestion();
	}

	private static String choice(Subject subject, ClusterPlan plan) {
		Shape shape = plan.shape();
		return switch (subject) {
			case DESIGN -> shape.design().id();
			case MACHINES -> shape.size();
			case REPLICATION -> replication(plan);
			case TIMERS -> String.valueOf(plan.patroni().ttl());
			case ENTRY_POINT -> shape.entry().id();
			case SECOND_SITE -> secondSite(plan);
			case BACKUPS -> backups(shape);
		};
	}

	private static String replication(ClusterPlan plan) {
		Synchronous mode = plan.synchronous();
		if (plan.shape().single()) {
			return OtherSite.of(plan).isPresent() ? "standby" : "none";
		}
		if (!mode.on()) {
			return "async";
		}
		if (mode.strict()) {
			return mode.quorum() ? "strict" : "strict-sync";
		}
		return mode.quorum() ? "quorum" : "sync";
	}

	private static String secondSite(ClusterPlan plan) {
		Optional<OtherSite> other = OtherSite.of(plan);
		if (other.isPresent()) {
			return other.get().shape().single() ? "server" : "cluster";
		}
		return (plan.shape().placement() == Placement.THREE_SITES && !plan.shape().single()) ? "stretched" : "none";
	}

	private static String backups(Shape shape) {
		if (!shape.addOns().backedUp()) {
			return "none";
		}
		if (shape.addOns().s3()) {
			return "s3";
		}
		return shape.backupsOnWitness() ? "witness" : "host";
	}

}
