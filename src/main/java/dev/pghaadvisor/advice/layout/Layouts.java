package dev.pghaadvisor.advice.layout;

import java.util.Iterator;
import java.util.Optional;

import dev.pghaadvisor.advice.intent.AskedLayout;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.RuleBook;

/**
 * How a request becomes a layout:
 * <ol>
 * <li>The rules choose the design, unless the request has a wish ({@link ChosenDesign}).
 * <li>A {@link Search} takes the first of the {@link Candidates} that meet the most
 * requirements.
 * <li>A running cluster keeps its layout instead ({@link RunningLayout}). For a new one,
 * the number of hosts selects a preset ({@link CountedLayout}).
 * <li>Stated roles or an existing etcd change that layout ({@link StatedLayout}).
 * </ol>
 */
public final class Layouts {

	private final RuleBook book;

	private final AskedLayout asked;

	private final Search search;

	public Layouts(RuleBook book, AskedLayout asked, Search search) {
		this.book = book;
		this.asked = asked;
		this.search = search;
	}

	/**
	 * Returns empty if no design fits the answers, and no cluster is running.
	 * @throws InvalidInventoryException if the roles are unsafe, or out of a running
	 * cluster's reach
	 */
	public Optional<Layout> choose(Answers answers) {
		return of(answers).flatMap((layout) -> {
			// Suggestions such as strict mode depend on the real hosts.
			Answers informed = layout.advice().given().isPresent() ? answers.knowing(layout.facts()) : answers;
			return informed.options().equals(answers.options()) ? Optional.of(layout) : of(informed);
		});
	}

	private Optional<Layout> of(Answers answers) {
		ChosenDesign chosen = new ChosenDesign(this.book, this.asked.wish());
		Advice ruled = (this.asked.running() != null) ? this.book.advise(answers) : chosen.advise(answers);
		return onHosts(ruled, Layout.preset(ruled).map(this::sized))
			.map((layout) -> (layout.advice().design() == ruled.design())
					? chosen.notice(ruled).map(layout::noting).orElse(layout) : despiteWish(ruled, layout));
	}

	private Layout sized(Layout ruled) {
		Iterator<Layout> candidates = Candidates.of(this.book, ruled, this.asked).iterator();
		Layout best = this.search.best(candidates.next(), candidates);
		int hosts = this.asked.hosts().size();
		if (best == ruled || hosts == 0 || hosts == best.shape().nodes().hosts()) {
			return best;
		}
		// Hosts that don't match the best size keep the entry point that the rules give
		// them.
		boolean otherEntry = best.shape().entry() != ruled.shape().entry();
		// Hosts for the rules' size keep it, even if a smaller one would leave room for a
		// standby.
		boolean filled = ruled.advice().answers().is("sites", "two", "distant")
				&& hosts == ruled.shape().nodes().hosts();
		return (otherEntry || filled) ? ruled : best;
	}

	private Optional<Layout> onHosts(Advice ruled, Optional<Layout> advised) {
		Built running = this.asked.running();
		Optional<Layout> usual = (running != null) ? Optional.of(RunningLayout.of(this.book, ruled, advised, running))
				: advised.map((preset) -> CountedLayout.of(this.book, preset, this.asked.hosts()));
		return usual.map((layout) -> StatedLayout.of(this.book, ruled, advised.orElse(layout).shape().nodes(), layout,
				this.asked));
	}

	/**
	 * If the hosts overrule a kept design, their notice compares them with the rules' own
	 * advice.
	 */
	private Layout despiteWish(Advice ruled, Layout layout) {
		if (!this.asked.wish().kept() || ruled.given().isEmpty()) {
			return layout;
		}
		Advice own = this.book.advise(ruled.answers());
		return onHosts(own, Layout.preset(own)).filter((today) -> today.shape().equals(layout.shape())).orElse(layout);
	}

}
