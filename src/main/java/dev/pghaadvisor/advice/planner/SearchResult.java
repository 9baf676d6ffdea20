package dev.pghaadvisor.advice.planner;

import java.util.Optional;

import dev.pghaadvisor.advice.layout.Layout;
import dev.pghaadvisor.rules.Design;

/**
 * The result of searching both designs.
 *
 * @param favourite the best cluster of the design that the rules favour
 * @param upset the other design's better cluster, if it has one
 */
record SearchResult(Layout favourite, Optional<DesignContest.Upset> upset) {

	Layout layout() {
		return this.upset.map(DesignContest.Upset::winner).orElse(this.favourite);
	}

	/** A user who chooses the contest's winner gets the cluster that won. */
	boolean grants(Design wish) {
		return this.upset.isPresent() && wish == layout().design();
	}

	/** A report says why we recommend a design, even if its cluster has the other one. */
	Layout addReasonTo(Layout layout) {
		if (this.upset.isEmpty() || layout.shape().single()) {
			return layout;
		}
		return layout.with(layout.advice().with(this.upset.get().reason()));
	}

}
