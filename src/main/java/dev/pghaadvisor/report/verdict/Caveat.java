package dev.pghaadvisor.report.verdict;

import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.advice.PlatformGap;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.report.view.Opening;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;

/**
 * What a reader must know before the design, and the title that says so.
 *
 * @param title replaces the recommendation's title, unless it is empty
 */
record Caveat(Message title, Message sentence) {

	private static final String MANAGED_SERVICE_RULE = "managed-service-first";

	static Optional<Caveat> of(Recommendation recommendation, ClusterPlan plan) {
		List<Requirement> gaps = recommendation.evaluation()
			.statedRequirements()
			.stream()
			.filter((requirement) -> PlatformGap.isOne(requirement, plan))
			.toList();
		if (!gaps.isEmpty()) {
			return Optional.of(ofPlatform(gaps));
		}
		boolean managedFirst = recommendation.warnings()
			.stream()
			.anyMatch((one) -> one.rule().equals(MANAGED_SERVICE_RULE));
		if (!managedFirst || recommendation.hasLayoutNotice()) {
			return Optional.empty();
		}
		return Optional.of(new Caveat(managedTitle(plan), Message.of("opening.managed")));
	}

	/** Users can add an import or monitoring themselves, but no other hosts. */
	private static Caveat ofPlatform(List<Requirement> gaps) {
		List<Message> lacking = gaps.stream().map((gap) -> lacking(gap.question())).distinct().toList();
		return new Caveat(Message.of("opening.platform-gap.title").when(gaps.stream().anyMatch(Requirement::missed)),
				Message.of("opening.platform-gap", Message.listed(lacking)));
	}

	private static Message lacking(String question) {
		return Message.of(switch (question) {
			case "existing-data" -> "opening.platform-gap.import";
			case "monitoring" -> "opening.platform-gap.monitoring";
			default -> "opening.platform-gap.standby";
		});
	}

	private static Message managedTitle(ClusterPlan plan) {
		if (plan.shape().single()) {
			return Message.of(plan.hasStandbyServer() ? "opening.managed.two-servers" : "opening.managed.one-server");
		}
		return Message.of((plan.shape().design() == Design.FULL) ? "opening.managed.full" : "opening.managed.simple");
	}

	Opening before(Opening opening) {
		return new Opening(this.title.isEmpty() ? opening.title() : this.title, opening.setup(), this.sentence,
				opening.reason(), opening.gain(), opening.price(), opening.close(), opening.existing());
	}

}
