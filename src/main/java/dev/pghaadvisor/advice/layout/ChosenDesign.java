package dev.pghaadvisor.advice.layout;

import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.advice.intent.DesignWish;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Failover;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;

/**
 * Gives a new cluster the design that the user chose, or that an earlier release chose
 * for the same request.
 */
public record ChosenDesign(RuleBook book, DesignWish wish) {

	public Advice advise(Answers answers) {
		Advice today = this.book.advise(answers);
		return this.wish.design()
			.filter((design) -> design != today.design() && today.allows(design))
			.map((design) -> this.book.settings(answers, design).value(Footprint.CHOICE))
			.filter((size) -> size.design() != today.design())
			.map((size) -> this.book.advise(answers, size.design(), Failover.AUTOMATIC,
					Map.of(Footprint.CHOICE.id(), size.id()), because().english()))
			.orElse(today);
	}

	private Message because() {
		return Message.of(this.wish.kept() ? "kept.design.because" : "chosen.because");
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
		Message files = Message.of("chosen." + design.id());
		if (advice.given().isEmpty()) {
			return this.wish.design()
				.filter((chosen) -> chosen != design && !this.wish.kept())
				.map((chosen) -> LayoutNotices.of("design-is-impossible", files, Message.NONE,
						Message.of("chosen.impossible")));
		}
		Message advised = Message.of("chosen.instead-of-" + design.other().id());
		return Optional.of(
				this.wish.kept()
						? LayoutNotices.of(LayoutNotices.DESIGN_KEPT, files,
								advised.then(Message.of("kept.design.change")), because())
						: LayoutNotices.of("design-was-chosen", files, advised, because()));
	}

}
