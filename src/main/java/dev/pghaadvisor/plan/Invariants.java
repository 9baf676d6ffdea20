package dev.pghaadvisor.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Collects and checks a plan's invariants. */
public final class Invariants {

	/** Sessions reserved for the superuser, Patroni and administrators. */
	static final int RESERVED_CONNECTIONS = 10;

	private Invariants() {
	}

	/**
	 * Returns all invariants for a plan with the given parts. Each invariant has a unique
	 * name.
	 */
	public static List<Invariant> with(List<Part> parts) {
		return Stream
			.concat(NetworkInvariants.ALL.stream(), parts.stream().flatMap((part) -> part.invariants().stream()))
			.toList();
	}

	static void check(ClusterPlan plan) {
		List<BrokenInvariantException.Violation> broken = new ArrayList<>();
		for (Invariant invariant : with(plan.parts())) {
			String numbers = invariant.check().apply(plan);
			if (!numbers.isEmpty()) {
				broken.add(new BrokenInvariantException.Violation(invariant, numbers));
			}
		}
		if (!broken.isEmpty()) {
			throw new BrokenInvariantException(broken);
		}
	}

}
