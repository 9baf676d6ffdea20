package dev.pghaadvisor.advice.intent;

import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Failover;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;

/**
 * The design that a new cluster gets instead of the rules' design, if its answers allow
 * it.
 *
 * @param design the design, or empty for the one that the rules choose
 * @param kept whether the hosts might already run, so that they also keep the rules' size
 */
public record DesignWish(Optional<Design> design, boolean kept) {

	/** The rules' advice, in this design if the answers allow it. */
	public Advice advise(RuleBook book, Answers answers) {
		Advice today = book.advise(answers);
		return this.design.filter((design) -> design != today.design() && today.allows(design))
			.map((design) -> book.settings(answers, design).value(Footprint.CHOICE))
			.filter((size) -> size.design() != today.design())
			.map((size) -> book.advise(answers, size.design(), Failover.AUTOMATIC,
					Map.of(Footprint.CHOICE.id(), size.id()), because().english()))
			.orElse(today);
	}

	public Message because() {
		return Message.of(this.kept ? "kept.design.because" : "chosen.because");
	}

}
