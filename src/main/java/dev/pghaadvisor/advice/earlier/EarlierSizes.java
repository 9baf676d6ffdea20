package dev.pghaadvisor.advice.earlier;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.layout.Candidates;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.rules.Advice;

/** Earlier releases gave hosts without roles one of the presets, by their number. */
public final class EarlierSizes {

	private EarlierSizes() {
	}

	/**
	 * Finds a preset that uses all hosts, or else the largest that fits. Prefers the
	 * advised design.
	 */
	public static Optional<Nodes> of(Advice today, Nodes advised, int hosts) {
		boolean witnessSite = today.answers().is("sites", "two-and-witness");
		Stream<Nodes> fitting = Stream.of(Footprint.values())
			.map(Footprint::nodes)
			.filter((size) -> !size.single() && size.hosts() <= hosts && Candidates.suits(size, today))
			.filter((size) -> size.databases() > 2 || witnessSite);
		// Only the advice led to a witness, such as beside a reporting replica.
		Stream<Nodes> asAdvised = Stream.of(Footprint.values())
			.map(Footprint::nodes)
			.filter((size) -> size.hosts() == hosts && size.design() == advised.design()
					&& (size.equals(advised) || size.databases() == 4 && advised.databases() == 4));
		return asAdvised.findFirst()
			.or(() -> fitting.max(Comparator.comparing((Nodes size) -> size.hosts() == hosts)
				.thenComparing((size) -> size.design() == today.design())
				.thenComparing(Nodes::hosts)));
	}

}
