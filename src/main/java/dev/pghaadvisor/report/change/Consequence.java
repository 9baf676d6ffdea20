package dev.pghaadvisor.report.change;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Summary;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.questionnaire.Answer;
import dev.pghaadvisor.questionnaire.AnswerSource;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.report.ReportView;
import dev.pghaadvisor.report.ReportWriter;
import org.jspecify.annotations.Nullable;

/**
 * Describes the effect of changed answers.
 *
 * @param asked the question with the new answer and the old one
 * @param effect the outcome, worded to continue {@code asked} as one sentence
 * @param parts the main changes, in a few words each
 * @param details the reasons, warnings and settings that changed, one per line
 * @param files host files that differ
 */
public record Consequence(String asked, String effect, List<String> parts, List<String> details,
		List<FileChange> files) {

	private static final int MAX_SETTINGS_PER_SENTENCE = 2;

	public Consequence {
		parts = List.copyOf(parts);
		details = List.copyOf(details);
		files = List.copyOf(files);
	}

	/**
	 * Compares the recommendations for two sets of answers.
	 * @param then the recommendation before the answers changed
	 * @param now the recommendation after the answers changed
	 */
	private static Consequence of(Recommendation then, ReportView thenView, Recommendation now, ReportView nowView) {
		List<String> parts = new ArrayList<>();
		List<String> details = new ArrayList<>();
		String effect = (now.plan() == null) ? blocked(thenView, nowView, details)
				: (then.plan() == null)
						? "made the " + nowView.design() + " design possible, with " + hosts(now.summary()) + "."
						: planned(then, thenView, now, nowView, parts, details);
		return new Consequence(asked(then.advice().answers(), now.advice().answers()), effect, parts, details,
				FileChange.between(then, now));
	}

	/** Lists up to two changed answers, or counts them if there are more. */
	private static String asked(Answers then, Answers now) {
		List<String> asked = new ArrayList<>();
		for (Answer answer : now.all()) {
			String before = label(then.answer(answer.question().id()));
			String after = label(answer);
			Prompt prompt = now.questionnaire().prompt(answer.question().id());
			if (!before.equals(after) && !(prompt.follows(then) && prompt.follows(now))) {
				asked.add("%s “%s” instead of “%s”".formatted(answer.question().text(), after, before));
			}
		}
		return (asked.size() > 2) ? asked.size() + " changed answers" : String.join(" and ", asked);
	}

	private static String label(Answer answer) {
		return (answer.source() == AnswerSource.ASSUMED) ? "Not sure" : answer.option().label();
	}

	private static String blocked(ReportView then, ReportView now, List<String> details) {
		List<Difference> blockers = Differences.between("", Differences.notices(then.blockers()),
				Differences.notices(now.blockers()));
		if (then.design() != null) {
			return "ruled out every design: "
					+ sentence(now.blockers().stream().map(ReportView.Notice::message).toList());
		}
		if (blockers.isEmpty()) {
			return "changed nothing: there is still no suitable design.";
		}
		news("New blocker: ", "No longer a blocker: ", blockers, details);
		return "changed the blockers, but there is still no suitable design.";
	}

	private static String planned(Recommendation then, ReportView thenView, Recommendation now, ReportView nowView,
			List<String> parts, List<String> details) {
		shape(then.summary(), now.summary(), parts);
		etcd(then.plan(), now.plan(), parts);
		if (!thenView.decision().score().equals(nowView.decision().score())) {
			parts.add(nowView.decision().score());
		}
		counted("reason", Differences.between("", Differences.reasons(thenView), Differences.reasons(nowView)), parts,
				details);
		counted("warning", Differences.between("", Differences.notices(thenView.warnings()),
				Differences.notices(nowView.warnings())), parts, details);
		settings(Differences.ofSettings(then, thenView, now, nowView), parts, details);
		String outcome = (then.advice().design() != now.advice().design())
				? "led to the %s design instead of the %s one".formatted(nowView.design(), thenView.design())
				: (parts.isEmpty() && FileChange.between(then, now).isEmpty()) ? "changed nothing"
						: "kept the " + nowView.design() + " design";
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
	public static Optional<Consequence> between(ReportWriter writer, Recommendation then, Recommendation now) {
		return then.given().equals(now.given()) ? Optional.empty()
				: Optional.of(of(then, writer.view(then), now, writer.view(now)));
	}

}
