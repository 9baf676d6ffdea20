package dev.pghaadvisor.advice;

import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.advice.earlier.EarlierAdvice;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Failover;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Messages;

/**
 * Gives a new cluster the design that the user chose, or that an earlier release chose
 * for the same request.
 */
record ChosenDesign(RuleBook book, Map<String, ?> inventory) {

	static final String KEPT = "design-is-kept";

	Advice advise(Answers answers) {
		Advice today = this.book.advise(answers);
		boolean kept = EarlierAdvice.appliesTo(answers, this.inventory);
		return (kept ? EarlierAdvice.design(today) : Built.chosen(this.inventory))
			.filter((design) -> design != today.design() && today.allows(design))
			.map((design) -> this.book.settings(answers, design).value(Footprint.CHOICE))
			.filter((size) -> size.design() != today.design())
			.map((size) -> this.book.advise(answers, size.design(), Failover.AUTOMATIC,
					Map.of(Footprint.CHOICE.id(), size.id()),
					Messages.text(kept ? "kept.design.because" : "chosen.because")))
			.orElse(today);
	}

	/**
	 * Says how the result of {@link #advise} differs from the rules' advice, or from the
	 * user's choice.
	 */
	Optional<Finding> notice(Advice advice) {
		Design design = advice.design();
		if (design == null) {
			return Optional.empty();
		}
		String files = Messages.text("chosen." + design.id());
		if (advice.given().isEmpty()) {
			return Built.chosen(this.inventory)
				.filter((chosen) -> chosen != design)
				.map((chosen) -> Sizing.notice("design-is-impossible", files, "", Messages.text("chosen.impossible")));
		}
		String advised = Messages.text("chosen.instead-of-" + design.other().id());
		return Optional.of(EarlierAdvice.appliesTo(advice.answers(), this.inventory)
				? Sizing.notice(KEPT, files, advised + " " + Messages.text("kept.design.change"), advice.given().get())
				: Sizing.notice("design-was-chosen", files, advised, advice.given().get()));
	}

}
