package dev.pghaadvisor.advice.layout;

import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.Probes;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.rules.Advice;

/** Judges one request's candidates on example hosts, each at most once. */
public final class Search {

	private final Map<Advice, Optional<Trial>> judged = new IdentityHashMap<>();

	/**
	 * The first of the candidates that meet the most. Stops once none could meet more.
	 */
	public Layout best(Layout first, Iterator<Supplier<Layout>> others) {
		Layout best = first;
		while (trial(best).filter(Trial::mightImprove).isPresent() && others.hasNext()) {
			Trial known = trial(best).orElseThrow();
			Layout other = others.next().get();
			if (trial(other).filter((trial) -> Standing.isPreferred(trial, known) && trial.isSound()).isPresent()) {
				best = other;
			}
		}
		return best;
	}

	/** Returns empty if the other settings rule this layout out. */
	public Optional<Trial> trial(Layout layout) {
		return this.judged.computeIfAbsent(layout.advice(), (advice) -> {
			try {
				Inventory example = Inventory.example(layout.shape());
				return Optional.of(Trial.of(advice, layout.shape(),
						(advice.answers().derive() == Derive.ALL) ? Probes.suggest(layout.shape(), example) : example));
			}
			catch (InvalidInventoryException ex) {
				return Optional.empty();
			}
		});
	}

}
