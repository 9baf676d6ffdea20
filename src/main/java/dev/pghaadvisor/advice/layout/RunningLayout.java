package dev.pghaadvisor.advice.layout;

import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.Messages;

/** A running cluster keeps its layout, whatever the rules advise today. */
final class RunningLayout {

	private RunningLayout() {
	}

	static Layout of(RuleBook book, Advice today, Optional<Layout> advised, Built built) {
		if (advised.isPresent() && Built.of(advised.get().shape()).equals(built)) {
			return advised.get();
		}
		Advice advice = GivenAdvice.of(book, today.answers(), built, Messages.text("layout.running.built"));
		Message change = advised.map(Layout::shape)
			.map((shape) -> Message.of("layout.running.advised", LayoutNotices.size(shape.nodes()))
				.then(canMove(built, shape) ? Message.of("kept.running.change") : Message.NONE))
			.orElseGet(() -> Message.of("layout.running.blocked"));
		return new Layout(advice, Shape.of(advice).with(built.nodes()), null, 0,
				List.of(LayoutNotices.of(LayoutNotices.RUNNING,
						Message.of("layout.running", LayoutNotices.size(built.nodes())), change,
						Message.of("layout.running.because"))));
	}

	private static boolean canMove(Built built, Shape advised) {
		return advised.design() == Design.FULL && built.nodes().design() == Design.SIMPLE
				&& built.entry() == ClientAccess.KEEPALIVED && advised.platform().installed();
	}

}
