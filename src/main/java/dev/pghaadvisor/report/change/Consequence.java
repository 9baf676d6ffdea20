package dev.pghaadvisor.report.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.advice.Evaluation;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.questionnaire.Answer;
import dev.pghaadvisor.questionnaire.AnswerSource;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.text.Message;

/**
 * What a change of answers did, in one sentence.
 *
 * @param answers the answers that the user changed, without those that followed
 * @param effect the one or two largest effects, worded to follow the sentence's subject
 */
public record Consequence(List<ChangedAnswer> answers, Message effect) {

	public Consequence {
		answers = List.copyOf(answers);
	}

	/** Returns empty if no answer changed. */
	public static Optional<Consequence> between(Evaluation then, Evaluation now) {
		Answers before = then.advice().answers();
		Answers after = now.advice().answers();
		return (before.given().equals(after.given()) && before.options().equals(after.options())) ? Optional.empty()
				: Optional.of(of(then, now));
	}

	public static Consequence of(Evaluation then, Evaluation now) {
		return new Consequence(changed(then.advice().answers(), now.advice().answers()), effect(then, now));
	}

	private static List<ChangedAnswer> changed(Answers then, Answers now) {
		List<ChangedAnswer> changed = new ArrayList<>();
		for (Answer answer : now.all()) {
			Message before = label(then, answer.question().id());
			Message after = label(now, answer.question().id());
			if (!before.equals(after)
					&& !(isSuggested(then, answer.question().id()) && isSuggested(now, answer.question().id()))) {
				changed.add(new ChangedAnswer(answer.question().wording(), before, after));
			}
		}
		return changed;
	}

	/**
	 * The range of a typed size is the user's choice, although the question stays open.
	 */
	private static boolean isSuggested(Answers answers, String question) {
		Prompt prompt = answers.questionnaire().prompt(question);
		boolean typedSize = question.equals(DatabaseSize.CHOICE.id()) && !answers.is(question, prompt.derived(answers));
		return prompt.follows(answers) && !typedSize;
	}

	/** Quotes what the user chose, even if the advisor built on another option. */
	private static Message label(Answers answers, String question) {
		// A typed size selects its range on the user's behalf.
		Answer own = question.equals(DatabaseSize.CHOICE.id()) ? answers.answer(question)
				: answers.unadjusted(question);
		return (own.source() == AnswerSource.ASSUMED) ? Message.of("answer.not-sure") : own.label();
	}

	private static Message effect(Evaluation then, Evaluation now) {
		Assessment before = then.assessment();
		Assessment after = now.assessment();
		if (after == null) {
			return Message.of((before == null) ? "effect.still-blocked" : "effect.blocked");
		}
		if (before == null) {
			return design(after.plan());
		}
		List<Message> effects = new ArrayList<>();
		addIfChanged(design(before.plan()), design(after.plan()), effects);
		int was = then.summary().machines();
		int is = now.summary().machines();
		if (was != is) {
			effects.add(Message.of("effect.machines", is, was));
		}
		addIfChanged(unmet(then), unmet(now), effects);
		addIfChanged(replication(before.plan()), replication(after.plan()), effects);
		addIfChanged(entry(before), entry(after), effects);
		addIfChanged(outage(before), outage(after), effects);
		if (effects.isEmpty()) {
			return smallerEffect(then, now, before.plan().inventory().toMap().equals(after.plan().inventory().toMap()));
		}
		return (effects.size() == 1) ? effects.get(0) : Message.of("effect.both", effects.get(0), effects.get(1));
	}

	private static Message smallerEffect(Evaluation then, Evaluation now, boolean sameInventory) {
		boolean added = !warnings(then).containsAll(warnings(now));
		boolean gone = !warnings(now).containsAll(warnings(then));
		if (added) {
			return Message.of(gone ? "effect.other-warnings" : "effect.new-warning");
		}
		if (gone) {
			return Message.of("effect.warning-gone");
		}
		boolean sameSettings = then.advice().settings().asMap().equals(now.advice().settings().asMap());
		return Message.of((sameSettings && sameInventory) ? "effect.none" : "effect.settings");
	}

	private static void addIfChanged(Message before, Message after, List<Message> effects) {
		if (!before.equals(after)) {
			effects.add(after);
		}
	}

	private static Message design(ClusterPlan plan) {
		return Message.of("effect.design." + (plan.shape().single() ? "manual" : plan.shape().design().id()));
	}

	private static Message unmet(Evaluation evaluation) {
		return Message.of("effect.unmet", evaluation.requirements().stream().filter((one) -> !one.met()).count());
	}

	private static Message replication(ClusterPlan plan) {
		Synchronous mode = plan.synchronous();
		if (mode.strict()) {
			return Message.of("effect.strict");
		}
		return Message.of(mode.on() ? "effect.synchronous" : "effect.asynchronous");
	}

	private static Message entry(Assessment cluster) {
		return Message.of("effect.entry." + cluster.shape().entry().id());
	}

	private static Message outage(Assessment cluster) {
		return cluster.outage().unbounded() ? Message.of("effect.no-bound")
				: Message.of("effect.outage", cluster.outage().seconds());
	}

	private static List<String> warnings(Evaluation evaluation) {
		return evaluation.warnings().stream().map(Finding::rule).toList();
	}

	/** A question's text, and the labels of its old and new answer. */
	public record ChangedAnswer(Message question, Message before, Message after) {
	}

}
