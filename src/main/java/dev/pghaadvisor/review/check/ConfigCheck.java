package dev.pghaadvisor.review.check;

import java.util.function.BiConsumer;

import dev.pghaadvisor.review.config.ConfigTopic;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.path.Link;
import dev.pghaadvisor.review.path.Wiring;
import dev.pghaadvisor.text.Message;

/**
 * One thing that can be wrong with a cluster, from a line of {@code review/checks.txt}.
 * Its texts are in {@code messages/review.properties}, and its examples in
 * {@code review/examples.yaml}.
 *
 * @param severity the usual severity, which a finding can raise or lower
 * @param impact the usual impact, which ranks a finding and can decide the first answer
 * @param topic the kind of file without which it can't tell
 * @param source the URL that documents the behaviour
 */
public record ConfigCheck(String id, Severity severity, Impact impact, CorrectionMethod remedy, ConfigTopic topic,
		String source, BiConsumer<Setup, Verdict> test) {

	public Verdict run(Setup setup, Wiring wiring) {
		Verdict verdict = new Verdict(this, wiring);
		if (!Coverage.applies(this, setup) && wiring.of(this.id).stream().noneMatch(Link::isFaulty)) {
			verdict.skip();
		}
		else if (verdict.given(!Coverage.isOverridden(this, setup), Need.UNREAD)) {
			this.test.accept(setup, verdict);
			verdict.given(!setup.companions().unread().contains(this.topic), Need.UNREAD);
		}
		verdict.settle(setup);
		return verdict;
	}

	public Message title() {
		return Message.of("check." + this.id + ".title");
	}

	public Message consequence() {
		return Message.of("check." + this.id + ".consequence");
	}

	public Message fix() {
		return Message.of("check." + this.id + ".fix");
	}

}
