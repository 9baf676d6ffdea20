package dev.pghaadvisor.advice.planner;

import java.util.Optional;

import dev.pghaadvisor.advice.layout.Layout;
import dev.pghaadvisor.advice.layout.LayoutNotices;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.text.Message;

/** Keeps what was built, unless the request gives its hosts other roles. */
record RunningCluster(Built built, GivenHosts hosts) {

	/**
	 * @param recommended what a new cluster would get, or empty if no design fits
	 * @throws InvalidInventoryException if the new roles are out of the cluster's reach
	 */
	Layout keep(Optional<SearchResult> recommended) {
		Layout layout = layOut(recommended);
		return recommended.map((today) -> today.addReasonTo(layout)).orElse(layout);
	}

	private Layout layOut(Optional<SearchResult> recommended) {
		Optional<Layout> advised = recommended.map(SearchResult::layout);
		Topology running = this.built.nodes();
		Optional<Layout> changed = this.hosts.withOwnRoles(this.built, advised.map(Layout::nodes).orElse(running));
		if (changed.isPresent()) {
			return changed.get().changedFrom(running);
		}
		Message because = Message.of("layout.running.built");
		Optional<Layout> favourite = recommended.map(SearchResult::favourite).filter(this::isBuilt);
		Layout kept = favourite.orElseGet(() -> this.hosts.withFixedRoles(this.built, because));
		if (advised.isPresent() && isBuilt(advised.get()) && haveSameAnswers(advised.get(), kept)) {
			return advised.get();
		}
		return kept.imposed(because).noting(LayoutNotices.ofRunning(this.built, advised.map(Layout::shape)));
	}

	private boolean isBuilt(Layout layout) {
		return layout.built().equals(this.built);
	}

	private static boolean haveSameAnswers(Layout one, Layout other) {
		return one.advice().answers().options().equals(other.advice().answers().options());
	}

}
