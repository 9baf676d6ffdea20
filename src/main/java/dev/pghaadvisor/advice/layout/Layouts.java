package dev.pghaadvisor.advice.layout;

import java.util.Optional;

import dev.pghaadvisor.advice.intent.AskedLayout;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.RuleBook;

/**
 * How a request becomes a layout:
 * <ol>
 * <li>The rules choose the design, unless the request has a wish ({@link ChosenDesign}).
 * <li>The rules choose the size, unless another misses fewer requirements
 * ({@link BestSize}).
 * <li>A running cluster keeps its layout instead ({@link RunningLayout}). For a new one,
 * the number of hosts selects a preset ({@link CountedLayout}).
 * <li>Stated roles or an existing etcd change that layout ({@link StatedLayout}).
 * </ol>
 */
public final class Layouts {

	private final RuleBook book;

	private final AskedLayout asked;

	private Layouts(RuleBook book, AskedLayout asked) {
		this.book = book;
		this.asked = asked;
	}

	/**
	 * Returns empty if no design fits the answers, and no cluster is running.
	 * @throws InvalidInventoryException if the roles are unsafe, or out of a running
	 * cluster's reach
	 */
	public static Optional<Layout> choose(RuleBook book, Answers answers, AskedLayout asked) {
		Layouts layouts = new Layouts(book, asked);
		return layouts.of(answers).flatMap((layout) -> {
			// Suggestions such as strict mode depend on the hosts that the cluster really
			// has.
			Answers informed = layout.advice().given().isPresent() ? answers.knowing(layout.facts()) : answers;
			return informed.options().equals(answers.options()) ? Optional.of(layout) : layouts.of(informed);
		});
	}

	private Optional<Layout> of(Answers answers) {
		ChosenDesign chosen = new ChosenDesign(this.book, this.asked.wish());
		Advice ruled = (this.asked.running() != null) ? this.book.advise(answers) : chosen.advise(answers);
		return onHosts(sized(ruled)).map((layout) -> (layout.advice().design() == ruled.design())
				? chosen.notice(ruled).map(layout::noting).orElse(layout) : despiteWish(ruled, layout));
	}

	private Advice sized(Advice ruled) {
		Advice best = this.asked.wish().kept() ? ruled : BestSize.of(this.book, ruled);
		int hosts = this.asked.hosts().size();
		if (best == ruled || hosts == 0 || hosts == Shape.of(best).nodes().hosts()) {
			return best;
		}
		// Hosts that don't match the best size keep the entry point that the rules give
		// them.
		boolean otherEntry = Shape.of(best).entry() != Shape.of(ruled).entry();
		// Hosts for the rules' size keep it, even if a smaller one would leave room for a
		// standby.
		boolean filled = ruled.answers().is("sites", "two", "distant") && hosts == Shape.of(ruled).nodes().hosts();
		return (otherEntry || filled) ? ruled : best;
	}

	private Optional<Layout> onHosts(Advice today) {
		Built running = this.asked.running();
		Optional<Layout> usual = (running != null) ? Optional.of(RunningLayout.of(this.book, today, running))
				: Layout.preset(today).map((preset) -> CountedLayout.of(this.book, preset, this.asked.hosts()));
		return usual.map((layout) -> StatedLayout.of(this.book, today, layout, this.asked));
	}

	/**
	 * If the hosts overrule a kept design, their notice compares them with the rules' own
	 * advice.
	 */
	private Layout despiteWish(Advice ruled, Layout layout) {
		return (this.asked.wish().kept() && ruled.given().isPresent())
				? onHosts(this.book.advise(ruled.answers())).filter((today) -> today.shape().equals(layout.shape()))
					.orElse(layout)
				: layout;
	}

}
