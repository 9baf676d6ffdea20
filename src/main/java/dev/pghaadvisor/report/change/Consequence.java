package dev.pghaadvisor.report.change;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

import dev.pghaadvisor.advice.Evaluation;
import dev.pghaadvisor.advice.Summary;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.questionnaire.Answer;
import dev.pghaadvisor.questionnaire.AnswerSource;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.report.Outline;
import dev.pghaadvisor.rules.Finding;
import org.jspecify.annotations.Nullable;

/**
 * Describes the effect of changed answers.
 *
 * @param asked the question with the new answer and the old one
 * @param effect the outcome, worded to continue {@code asked} as one sentence
 * @param parts the main changes, in a few words each
 * @param details the reasons, warnings and settings that changed, one per line
 */
public record Consequence(String asked, String effect, List<String> parts, List<String> details) {

	private static final int MAX_SETTINGS_PER_SENTENCE = 2;

	public Consequence {
		parts = List.copyOf(parts);
		details = List.copyOf(details);
	}

	/**
	 * Compares the recommendations for two sets of answers.
	 * @param then the recommendation before the answers changed
	 * @param now the recommendation after the answers changed
	 */
	private static Consequence of(Evaluation then, Evaluation now) {
		List<String> parts = new ArrayList<>();
		List<String> details = new ArrayList<>();
		String effect = (now.plan() == null) ? blocked(then, now, details)
				: (then.plan() == null)
						? "made the " + design(now) + " design possible, with " + hosts(now.summary()) + "."
						: planned(then, now, parts, details);
		return new Consequence(asked(then.advice().answers(), now.advice().answers()), effect, parts, details);
	}

	private static String design(Evaluation evaluation) {
		return Objects.requireNonNull(evaluation.advice().design()).id();
	}

	/** Lists up to two changed answers, or counts them if there are more. */
	private static String asked(Answers then, Answers now) {
		List<String> asked = new ArrayList<>();
		for (Answer answer : now.all()) {
			String before = label(then, answer.question().id());
			String after = label(now, answer.question().id());
			Prompt prompt = now.questionnaire().prompt(answer.question().id());
			if (!before.equals(after) && !(prompt.follows(then) && prompt.follows(now))) {
				asked.add("%s “%s” instead of “%s”".formatted(answer.question().text(), after, before));
			}
		}
		return (asked.size() > 2) ? asked.size() + " changed answers" : String.join(" and ", asked);
	}

	/** Quotes what the user chose, even if the advisor built on another option. */
	private static String label(Answers answers, String question) {
		Answer own = answers.unadjusted(question);
		Answer answer = (own.source() == AnswerSource.GIVEN) ? own : answers.answer(question);
		return (answer.source() == AnswerSource.ASSUMED) ? "Not sure" : answer.option().label();
	}

	private static String blocked(Evaluation then, Evaluation now, List<String> details) {
		List<Difference> blockers = Differences.between("", Outline.of(then).blockers(), Outline.of(now).blockers());
		if (then.plan() != null) {
			return "ruled out every design: "
					+ sentence(now.advice().blockers().stream().map(Finding::message).toList());
		}
		if (blockers.isEmpty()) {
			return "changed nothing: there is still no suitable design.";
		}
		news("New blocker: ", "No longer a blocker: ", blockers, details);
		return "changed the blockers, but there is still no suitable design.";
	}

	private static String planned(Evaluation then, Evaluation now, List<String> parts, List<String> details) {
		Outline before = Outline.of(then);
		Outline after = Outline.of(now);
		shape(then.summary(), now.summary(), parts);
		etcd(then.plan(), now.plan(), parts);
		if (!before.score().equals(after.score())) {
			parts.add(after.score());
		}
		counted("reason", Differences.between("", before.reasons(), after.reasons()), parts, details);
		counted("warning", Differences.between("", before.warnings(), after.warnings()), parts, details);
		settings(Differences.ofSettings(then.advice(), before.settings(), now.advice(), after.settings()), parts,
				details);
		String outcome = (then.advice().design() != now.advice().design())
				? "led to the %s design instead of the %s one".formatted(design(now), design(then))
				: (parts.isEmpty() && then.advice().settings().asMap().equals(now.advice().settings().asMap()))
						? "changed nothing" : "kept the " + design(now) + " design";
		return outcome + ".";
	}

	private static void shape(Summary then, Summary now, List<String> parts) {
		if (now.hosts() != then.hosts()) {
			parts.add(then.hosts() + " → " + hosts(now));
		}
		Map<String, Integer> before = programs(then);
		Map<String, Integer> after = programs(now);
		after.keySet()
			.stream()
			.filter((name) -> !before.containsKey(name))
			.forEach((name) -> parts.add(name + " is added"));
		before.keySet().stream().filter((name) -> !after.containsKey(name)).forEach((name) -> parts.add("no " + name));
		if (!now.entry().equals(then.entry())) {
			parts.add("clients connect through " + now.entry());
		}
		if (!now.outage().equals(then.outage())) {
			parts.add("worst-case write outage " + then.outage().replace("\u00a0s", "") + " → " + now.outage());
		}
	}

	/** Adds a note if etcd moves to or from dedicated hosts. */
	private static void etcd(@Nullable ClusterPlan then, @Nullable ClusterPlan now, List<String> parts) {
		if (then == null || now == null) {
			return;
		}
		boolean before = then.shape().etcdOnDatabaseHosts();
		boolean after = now.shape().etcdOnDatabaseHosts();
		if (before != after) {
			parts.add(after ? "etcd moves onto the database hosts" : "etcd moves to dedicated hosts");
		}
	}

	private static String hosts(Summary summary) {
		return summary.hosts() + ((summary.hosts() == 1) ? " host" : " hosts");
	}

	private static Map<String, Integer> programs(Summary summary) {
		return summary.programs()
			.stream()
			.collect(Collectors.toMap(Summary.Program::name, Summary.Program::count, (one, other) -> one,
					LinkedHashMap::new));
	}

	/**
	 * Adds the number of differences to the summary and lists each difference in the
	 * details.
	 */
	private static void counted(String kind, List<Difference> differences, List<String> parts, List<String> details) {
		int added = 0;
		int gone = 0;
		for (Difference difference : differences) {
			added += difference.isAdded() ? 1 : 0;
			gone += difference.isGone() ? 1 : 0;
		}
		number(added, "new " + kind, "", parts);
		number(gone, kind, " fewer", parts);
		number(differences.size() - added - gone, kind, " with different numbers", parts);
		news("New " + kind + ": ", "No longer a " + kind + ": ", differences, details);
	}

	private static void number(int number, String kind, String end, List<String> parts) {
		if (number > 0) {
			parts.add(number + " " + kind + ((number > 1) ? "s" : "") + end);
		}
	}

	private static void news(String added, String gone, List<Difference> differences, List<String> details) {
		for (Difference difference : differences) {
			details.add(difference.isGone() ? gone + difference.then()
					: difference.isAdded() ? added + difference.now() : "Now: " + difference.now());
		}
	}

	private static void settings(List<Difference> differences, List<String> parts, List<String> details) {
		if (differences.isEmpty()) {
			return;
		}
		if (differences.size() <= MAX_SETTINGS_PER_SENTENCE) {
			differences.forEach((difference) -> parts.add(setting(difference)));
			return;
		}
		parts.add(differences.size() + " settings have different values");
		details
			.add("Settings: " + differences.stream().map(Consequence::setting).collect(Collectors.joining(", ")) + ".");
	}

	private static String setting(Difference difference) {
		return difference.isGone() ? difference.what() + " is no longer set"
				: difference.isAdded() ? difference.what() + " is set to " + difference.now()
						: "%s %s → %s".formatted(difference.what(), difference.then(), difference.now());
	}

	private static String sentence(List<String> parts) {
		String sentence = String.join(" ", parts);
		return sentence.endsWith(".") ? sentence : sentence + ".";
	}

	/** Describes the effect of changed answers. Returns empty if no answer changed. */
	public static Optional<Consequence> between(Evaluation then, Evaluation now) {
		Answers before = then.advice().answers();
		Answers after = now.advice().answers();
		return (before.given().equals(after.given()) && before.options().equals(after.options())) ? Optional.empty()
				: Optional.of(of(then, now));
	}

}
