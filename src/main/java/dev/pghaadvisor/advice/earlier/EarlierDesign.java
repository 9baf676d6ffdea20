package dev.pghaadvisor.advice.earlier;

import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.advice.intent.DesignWish;
import dev.pghaadvisor.advice.intent.Intent;
import dev.pghaadvisor.advice.layout.Layout;
import dev.pghaadvisor.advice.layout.Layouts;
import dev.pghaadvisor.advice.planner.Planner;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.RuleBook;

/** Keeps the design that an earlier release gave a request with hosts. */
final class EarlierDesign {

	/**
	 * What these rules' answers counted for the full design in earlier releases. Running
	 * clusters depend on the values.
	 */
	private static final Map<String, Integer> WEIGHTS = Map.of("business-favours-full", -1,
			"large-workload-favours-full", 0, "planned-reads-need-a-read-port", 0);

	/** Where this rule fires, earlier releases let the drivers overrule every weight. */
	private static final String DRIVERS = "drivers-leave-gaps";

	private EarlierDesign() {
	}

	/** States the design, and the roles of hosts that have none. */
	static Intent keep(RuleBook book, Intent intent) {
		Intent weighed = withEarlierWeights(book, intent);
		if (intent.layout().running() != null || intent.layout().hosts().isEmpty()
				|| EarlierRequests.asksForRecommendation(intent)) {
			return weighed;
		}
		Intent kept = EarlierSizes.keep(book, withoutContest(book, weighed));
		if (weighed == intent) {
			return kept;
		}
		// Hosts that overrule the earlier weights are compared with today's advice.
		Optional<Shape> cluster = shape(book, kept);
		if (cluster.filter((shape) -> shape.design() == Design.FULL).isEmpty()) {
			return kept;
		}
		Intent unweighed = EarlierSizes.keep(book, withoutContest(book, intent));
		return shape(book, unweighed).equals(cluster) ? unweighed : kept;
	}

	/**
	 * Earlier releases only searched the design that the rules favoured, or that the user
	 * chose.
	 */
	private static Intent withoutContest(RuleBook book, Intent intent) {
		Optional<Design> winner = new Planner(book, intent).designThatBeatsTheFavourite();
		if (winner.isEmpty()) {
			return intent;
		}
		DesignWish wish = intent.layout().wish();
		if (wish == null) {
			return keeping(winner.get().other(), intent);
		}
		return (wish.design() == winner.get()) ? keeping(wish.design(), intent) : intent;
	}

	private static Optional<Shape> shape(RuleBook book, Intent intent) {
		return new Planner(book, intent).layout().map(Layout::shape);
	}

	/** The rules' advice, in the design that this request keeps or chose. */
	static Advice advice(RuleBook book, Intent intent) {
		return Layouts.favoured(book, withEarlierWeights(book, intent).layout()).asWished().ruled(intent.answers());
	}

	private static Intent withEarlierWeights(RuleBook book, Intent intent) {
		if (driversSufficed(book, intent)) {
			return keeping(Design.SIMPLE, intent);
		}
		if (!EarlierRequests.mightRun(intent)) {
			return intent;
		}
		return design(book.advise(intent.answers())).map((design) -> keeping(design, intent)).orElse(intent);
	}

	/** Unlike the earlier weights, this also applied to requests with derive: all. */
	private static boolean driversSufficed(RuleBook book, Intent intent) {
		if (!intent.answers().is("drivers", "multi-host") || intent.layout().hosts().isEmpty()
				|| Built.isIn(intent.fields()) || Built.asksForDesign(intent.fields())) {
			return false;
		}
		Advice today = book.advise(intent.answers());
		return today.design() == Design.FULL && today.allows(Design.SIMPLE)
				&& today.findings().stream().anyMatch((finding) -> finding.rule().equals(DRIVERS));
	}

	private static Intent keeping(Design design, Intent intent) {
		return intent.with(intent.layout().withWish(new DesignWish(design, true)));
	}

	/** The design that earlier releases chose, or empty if it is today's. */
	private static Optional<Design> design(Advice today) {
		int weight = today.findings()
			.stream()
			.mapToInt((finding) -> (finding.effect() instanceof Effect.Favour favour) ? WEIGHTS.getOrDefault(
					finding.rule(), (favour.design() == Design.FULL) ? favour.weight() : -favour.weight()) : 0)
			.sum();
		return (today.design() == Design.FULL && today.allows(Design.SIMPLE) && weight <= 0)
				? Optional.of(Design.SIMPLE) : Optional.empty();
	}

}
