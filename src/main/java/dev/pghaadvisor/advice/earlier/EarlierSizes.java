package dev.pghaadvisor.advice.earlier;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.layout.Candidates;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;

/** Earlier releases gave hosts without roles one of the presets, by their number. */
public final class EarlierSizes {

	private EarlierSizes() {
	}

	/**
	 * Finds a preset that uses all hosts, or else the largest that fits. Prefers the
	 * advised design.
	 */
	public static Optional<Nodes> of(Advice today, Nodes advised, int hosts) {
		List<Nodes> presets = Stream.of(Footprint.values()).map(Footprint::nodes).toList();
		// Only the advice led to a fourth database host, such as for a reporting replica.
		return presets.stream()
			.filter((size) -> size.hosts() == hosts && size.design() == advised.design()
					&& (size.equals(advised) || size.databases() == 4 && advised.databases() == 4))
			.findFirst()
			.or(() -> presets.stream()
				.filter((size) -> size.hosts() <= hosts && !size.single() && Candidates.suits(size, today))
				.filter((size) -> size.databases() > 2 || today.answers().is("sites", "two-and-witness"))
				.max(Comparator.comparing((Nodes size) -> size.hosts() == hosts)
					.thenComparing((size) -> size.design() == today.design())
					.thenComparing(Nodes::hosts)));
	}

	/** The size that the rules of earlier releases gave hosts in several subnets. */
	static Nodes routed(Advice today) {
		Answers answers = today.answers();
		if (!answers.is("hosts", "five", "eight-or-more") || answers.is("sites", "two-and-witness")
				|| today.design() != Design.FULL) {
			return Shape.of(today).nodes();
		}
		boolean strict = answers.is("availability", "99.99", "99.999");
		boolean two = answers.is("host-failures", "two");
		if (answers.is("hosts", "eight-or-more")
				&& (strict || two || answers.is("write-load", "heavy") || answers.is("storage", "hdd", "san"))) {
			return Footprint.FULL_8.nodes();
		}
		return (two ? Footprint.FULL_4W
				: (strict || !answers.is("sites", "three")) ? Footprint.FULL_5 : Footprint.FULL_3)
			.nodes();
	}

}
