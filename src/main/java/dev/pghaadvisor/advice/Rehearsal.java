package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.outage.ClusterFacts;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.requirement.Shortfalls;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.RuleFileException;
import dev.pghaadvisor.rules.Settings;
import org.jspecify.annotations.Nullable;

/**
 * At startup, plans clusters from sample answers to catch conflicting settings before a
 * user runs into them. All plans use the example inventory.
 */
public final class Rehearsal {

	/** One wrong value can cause many errors, so only the first few are reported. */
	private static final int MAX_PROBLEMS = 5;

	/** Enough random answers to cover nearly every combination of three options. */
	private static final int PLANS = 500;

	/** The shipped rules block most random answers. */
	private static final int MAX_TRIES = 20 * PLANS;

	private final RuleBook book;

	/** Keyed by error message so that each error is reported only once. */
	private final Map<String, String> problems = new LinkedHashMap<>();

	private Rehearsal(RuleBook book) {
		this.book = book;
	}

	/**
	 * Plans clusters for the defaults, every preset and situation, and random answers
	 * from a fixed seed.
	 * @throws RuleFileException if planning fails, with the offending answers and the
	 * reason
	 */
	public static void of(RuleBook book) throws RuleFileException {
		Rehearsal rehearsal = new Rehearsal(book);
		rehearsal.play("the defaults", Map.of());
		book.presets().forEach((preset) -> rehearsal.play("the preset " + preset.id(), preset.answers()));
		Random random = new Random(1);
		int plans = 0;
		for (int tries = 0; tries < MAX_TRIES && plans < PLANS && rehearsal.problems.size() < MAX_PROBLEMS; tries++) {
			Map<String, String> answers = new LinkedHashMap<>();
			for (Question question : book.questionnaire().questions()) {
				answers.put(question.id(), question.options().get(random.nextInt(question.options().size())).id());
			}
			if (book.advise(Answers.recorded(book.questionnaire(), answers)).design() != null) {
				rehearsal.play(null, answers);
				plans++;
			}
		}
		// Situations come last, because the other checks report shorter answer sets.
		book.situations()
			.forEach((situation) -> rehearsal.play("the situation " + situation.id(), situation.answers()));
		if (!rehearsal.problems.isEmpty()) {
			throw new RuleFileException(new ArrayList<>(rehearsal.problems.values()));
		}
	}

	private void play(@Nullable String name, Map<String, String> answers) {
		String wrong = wrong(answers);
		if (!wrong.isEmpty() && !this.problems.containsKey(wrong)) {
			this.problems.put(wrong, "With " + ((name != null) ? name : fewest(answers, wrong)) + ": " + wrong);
		}
	}

	private String wrong(Map<String, String> answers) {
		try {
			plan(this.book.advise(Answers.recorded(this.book.questionnaire(), answers)));
			return "";
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			return String.valueOf(ex.getMessage());
		}
	}

	/**
	 * Computes everything that depends on rules: the plan, its forecasts, a second site
	 * and the other design.
	 */
	private void plan(Advice advice) {
		Design design = advice.design();
		if (design == null) {
			return;
		}
		ClusterPlan plan = Components.plan(advice, Inventory.example(Shape.of(advice)));
		Forecasts.of(plan);
		Shortfalls.of(Assessment.of(plan));
		OtherSite.of(plan).ifPresent(OtherSite::plan);
		if (plan.shape().single()) {
			return;
		}
		Design other = design.other();
		Settings settings = this.book.settings(advice.answers(), other);
		Forecasts.of(ClusterFacts.of(Shape.of(other, settings), settings, plan.inventory().probes()));
	}

	/** Drops every answer that is not needed to reproduce the error. */
	private Map<String, String> fewest(Map<String, String> answers, String wrong) {
		Map<String, String> fewest = new LinkedHashMap<>(answers);
		// Twice, because an answer can be needed only until a later one is dropped.
		for (String question : Stream.concat(answers.keySet().stream(), answers.keySet().stream()).toList()) {
			String answer = fewest.remove(question);
			if (answer != null && !wrong(fewest).equals(wrong)) {
				fewest.put(question, answer);
			}
		}
		return fewest;
	}

}
