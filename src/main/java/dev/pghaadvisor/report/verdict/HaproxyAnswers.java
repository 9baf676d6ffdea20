package dev.pghaadvisor.report.verdict;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.report.offers.Notices;
import dev.pghaadvisor.report.reasons.Arguments;
import dev.pghaadvisor.report.view.HaproxyAnswer;
import dev.pghaadvisor.report.view.Opening;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;

/**
 * Answers "Do I need HAProxy?". docs/simple-or-full.md has the measurements behind it.
 */
final class HaproxyAnswers {

	private static final int MOST_FLIPS = 3;

	/** The most common reasons come first. One question's options are alternatives. */
	private static final List<String> TO_FULL = List.of("read-scaling now",
			"criticality business revenue mission-critical", "routing advanced", "failover-errors not-tolerated",
			"availability 99.95", "network routed", "drivers single-host", "load-balancer none", "network same-l2",
			"workload large", "hosts three");

	/**
	 * Users can't choose what an outage costs or where their servers are, so those
	 * answers are missing.
	 */
	private static final List<String> TO_SIMPLE = List.of("drivers multi-host", "load-balancer existing",
			"read-scaling none", "routing none", "failover-errors retried");

	/** Facts that we don't question once the user has stated them. */
	private static final Map<String, String> SETTLED = Map.of("drivers", "single-host", "load-balancer", "none");

	private HaproxyAnswers() {
	}

	static HaproxyAnswer of(Recommendation recommendation, Shape shape, Opening opening) {
		Advice advice = recommendation.advice();
		boolean needed = !shape.single() && advice.ruled() == Design.FULL;
		boolean included = shape.design() == Design.FULL;
		String wanted = recommendation.keepsRunning() ? "keep"
				: advice.findings().stream().anyMatch(Arguments::isEssential) ? "need" : "recommend";
		String title = needed ? (included ? wanted : "add-elsewhere") : (included ? "optional" : "no");
		return new HaproxyAnswer(needed, Message.of("haproxy." + title),
				shape.single() ? Message.of("haproxy.effect.one-server") : opening.gain().then(opening.price()),
				advice.given().isPresent() ? List.of() : flips(recommendation, shape),
				Message.of(needed ? "haproxy.could-do-without" : "haproxy.would-come"));
	}

	private static List<HaproxyAnswer.Flip> flips(Recommendation recommendation, Shape shape) {
		Design other = shape.design().other();
		List<HaproxyAnswer.Flip> flips = ((other == Design.FULL) ? TO_FULL : TO_SIMPLE).stream()
			// A load balancer reaches other subnets and splits reads by itself.
			.filter((line) -> !(shape.entry().balanced()
					&& List.of("network routed", "routing advanced").contains(line)))
			.map((line) -> flip(recommendation, line.split(" "), other))
			.flatMap(Optional::stream)
			.limit(MOST_FLIPS)
			.toList();
		return Stream
			.concat(flips.stream().limit(1).map((first) -> priced(first, recommendation)), flips.stream().skip(1))
			.toList();
	}

	private static HaproxyAnswer.Flip priced(HaproxyAnswer.Flip flip, Recommendation recommendation) {
		Map<String, String> change = new HashMap<>(flip.answers());
		change.keySet().removeIf((question) -> !question.equals(flip.question()));
		return new HaproxyAnswer.Flip(flip.condition(), flip.answers(), flip.question(),
				recommendation.explanation()
					.costsOfFlip(change)
					.map((costs) -> Notices.fix(change, recommendation.advice(), costs))
					.orElse(null));
	}

	private static Optional<HaproxyAnswer.Flip> flip(Recommendation recommendation, String[] words, Design other) {
		Answers answers = recommendation.advice().answers();
		String question = words[0];
		return Stream.of(words)
			.skip(1)
			.filter((option) -> answers.questionnaire().offers(question, option) && !answers.is(question, option))
			.filter((option) -> recommendation.explanation().leadsTo(other, answers, Map.of(question, option)))
			.map((option) -> answers.with(Map.of(question, option)))
			.filter((changed) -> other == Design.FULL || canApply(question, answers, changed))
			.findFirst()
			.map((changed) -> new HaproxyAnswer.Flip(condition(question, changed.option(question)), changed.given(),
					question, null));
	}

	/** Some conditions only make sense together with what HAProxy does about them. */
	private static Message condition(String question, String option) {
		String key = "haproxy.if." + question + "." + option;
		return Message.find(key + ".explained").orElseGet(() -> Message.of(key));
	}

	/**
	 * A way to skip HAProxy must neither contradict the user nor change another answer
	 * unsaid.
	 */
	private static boolean canApply(String question, Answers before, Answers after) {
		boolean settled = before.given().containsKey(question) && before.option(question).equals(SETTLED.get(question));
		return !settled && after.options()
			.entrySet()
			.stream()
			.allMatch((one) -> one.getKey().equals(question) || before.is(one.getKey(), one.getValue()));
	}

}
