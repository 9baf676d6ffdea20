package dev.pghaadvisor.advice.layout;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Failover;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Messages;

/**
 * Replaces the rules' size with the smallest one of the same design that misses fewer
 * requirements, or drops hosts that an availability target added in vain.
 */
public final class BestSize {

	public static final String RULE = "size-meets-more-requirements";

	/** The strictest availability target that adds no hosts. */
	private static final String USUAL_TARGET = "99.95";

	private BestSize() {
	}

	static Advice of(RuleBook book, Advice ruled) {
		HostsAvailable limit = ruled.answers().get(HostsAvailable.CHOICE);
		if (ruled.design() == null || Shape.of(ruled).single() || limit.compareTo(HostsAvailable.THREE) < 0) {
			return ruled;
		}
		Optional<Trial> usual = trial(ruled).filter((trial) -> !trial.missed().isEmpty());
		if (usual.isEmpty()) {
			return ruled;
		}
		String because = ruled.given().orElse(Messages.text("size.meets-more"));
		Advice asIf = book.asIf(ruled.answers(), usual.get().nodes().design(), Failover.AUTOMATIC);
		return Stream.of(Footprint.values())
			.filter((size) -> size.design() == ruled.design() && size.hosts() <= limit.most())
			.filter((size) -> !built(size, ruled).equals(Built.of(usual.get().sketch().shape())))
			.filter((size) -> Presets.hasWitnessSite(ruled) ? size.nodes().hasWitness() : size.nodes().databases() > 2)
			.flatMap((size) -> trial(GivenAdvice.ofCluster(asIf, built(size, ruled), because)).stream())
			.filter((trial) -> trial.missed().size() < usual.get().missed().size())
			.sorted(Comparator.comparing((Trial trial) -> trial.missed().size())
				.thenComparing((trial) -> trial.nodes().hosts()))
			.filter(Trial::isSound)
			.findFirst()
			// Another size mustn't hide that the rules contradict each other.
			.filter((best) -> usual.get().isSound())
			.map((best) -> ruled.given().isPresent() ? best.advice() : best.advice().chosenBy(RULE))
			.or(() -> withoutIdleHosts(book, ruled, usual.get()))
			.orElse(ruled);
	}

	/** Requests without derived answers keep the size that earlier releases gave them. */
	private static Optional<Advice> withoutIdleHosts(RuleBook book, Advice ruled, Trial usual) {
		Answers answers = ruled.answers();
		if (answers.derive() != Derive.ALL || usual.meets("availability")
				|| !answers.questionnaire().offers("availability", USUAL_TARGET)) {
			return Optional.empty();
		}
		Footprint size = book.settings(answers.with(Map.of("availability", USUAL_TARGET)), usual.nodes().design())
			.value(Footprint.CHOICE);
		return Optional.of(size)
			.filter((smaller) -> smaller.hosts() < usual.nodes().hosts())
			.flatMap((smaller) -> trial(GivenAdvice.of(book, answers, built(smaller, ruled),
					ruled.given().orElse(Messages.text("size.buys-nothing")))))
			.filter((trial) -> trial.statuses().equals(usual.statuses()) && trial.percent().equals(usual.percent()))
			.filter(Trial::isSound)
			.map((trial) -> ruled.given().isPresent() ? trial.advice() : trial.advice().chosenBy(RULE));
	}

	/** Database hosts in different subnets can't share a virtual IP. */
	private static Built built(Footprint size, Advice ruled) {
		ClientAccess entry = ruled.settings().value(ClientAccess.CHOICE);
		boolean apart = entry == ClientAccess.KEEPALIVED && ruled.answers().is("network", "routed")
				&& size.nodes().dedicated(Role.HAPROXY) == 0;
		return new Built(size, apart ? ClientAccess.MULTI_HOST : entry);
	}

	private static Optional<Trial> trial(Advice advice) {
		Shape shape = Shape.of(advice);
		try {
			return Optional.of(Trial.of(advice, shape, Inventory.example(shape)));
		}
		catch (InvalidInventoryException ex) {
			// The other settings rule this size out.
			return Optional.empty();
		}
	}

}
