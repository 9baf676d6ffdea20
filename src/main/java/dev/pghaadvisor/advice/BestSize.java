package dev.pghaadvisor.advice;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.Requirement;
import dev.pghaadvisor.forecast.Requirements;
import dev.pghaadvisor.plan.BrokenInvariantException;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Messages;

/**
 * Replaces the rules' size with the smallest one of the same design that misses fewer
 * requirements.
 */
final class BestSize {

	static final String RULE = "size-meets-more-requirements";

	private BestSize() {
	}

	static Advice of(RuleBook book, Advice ruled) {
		HostsAvailable limit = ruled.answers().get(HostsAvailable.CHOICE);
		if (ruled.design() == null || Shape.of(ruled).single() || limit.compareTo(HostsAvailable.THREE) < 0) {
			return ruled;
		}
		List<Footprint> sizes = Stream.of(Footprint.values())
			.filter((size) -> size.design() == ruled.design() && size.hosts() <= limit.most())
			.filter((size) -> SizeOptions.hasWitnessSite(ruled) ? size.nodes().hasWitness()
					: size.nodes().databases() > 2)
			.sorted(Comparator.comparing(Footprint::hosts))
			.toList();
		Advice best = ruled;
		long fewest = missed(ruled);
		for (int index = 0; fewest > 0 && fewest < Long.MAX_VALUE && index < sizes.size(); index++) {
			Advice other = Sizing.advise(book, ruled, built(sizes.get(index), ruled),
					ruled.given().orElse(Messages.text("size.meets-more")));
			long missed = missed(other);
			if (missed < fewest) {
				best = ruled.given().isPresent() ? other : other.chosenBy(RULE);
				fewest = missed;
			}
		}
		return best;
	}

	/** Database hosts in different subnets can't share a virtual IP. */
	private static Built built(Footprint size, Advice ruled) {
		ClientAccess entry = ruled.settings().value(ClientAccess.CHOICE);
		boolean apart = entry == ClientAccess.KEEPALIVED && ruled.answers().is("network", "routed")
				&& size.nodes().dedicated(Role.HAPROXY) == 0;
		return new Built(size, apart ? ClientAccess.MULTI_HOST : entry);
	}

	private static long missed(Advice advice) {
		try {
			return Requirements.of(Components.plan(advice, Inventory.example(Shape.of(advice))))
				.stream()
				.filter(Requirement::missed)
				.count();
		}
		catch (BrokenInvariantException | InvalidInventoryException ex) {
			// The other settings rule this size out.
			return Long.MAX_VALUE;
		}
	}

}
