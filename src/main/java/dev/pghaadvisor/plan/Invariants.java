package dev.pghaadvisor.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The invariants of a plan, by name. */
public final class Invariants {

	/** Sessions reserved for the superuser, Patroni and administrators. */
	static final int SESSIONS_KEPT_BACK = 10;

	private Invariants() {
	}

	/** All invariants for plans with these parts, without duplicate names. */
	public static List<Invariant> with(List<Part> parts) {
		return Stream
			.concat(NetworkInvariants.ALL.stream(), parts.stream().flatMap((part) -> part.invariants().stream()))
			.toList();
	}

	static void check(ClusterPlan plan) {
		List<String> broken = new ArrayList<>();
		for (Invariant invariant : with(plan.parts())) {
			String numbers = invariant.check().apply(plan);
			if (!numbers.isEmpty()) {
				broken.add(invariant.name() + ": " + numbers);
			}
		}
		if (!broken.isEmpty()) {
			throw new BrokenInvariantException(broken);
		}
	}

}
