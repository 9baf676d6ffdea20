package dev.pghaadvisor.advice.layout;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.advice.intent.TypedHost;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.Messages;

/** The number of hosts selects a new cluster's preset. */
final class CountedLayout {

	/** Fewer hosts can't elect a leader, so they select nothing. */
	static final int FEWEST = 3;

	private CountedLayout() {
	}

	static Layout of(RuleBook book, Layout preset, List<TypedHost> hosts) {
		Advice today = preset.advice();
		Nodes advised = preset.shape().nodes();
		if (hosts.size() < FEWEST || hosts.size() == advised.hosts()) {
			return preset;
		}
		Nodes size = fitting(today, hosts.size()).map(Footprint::nodes).orElse(advised);
		if (size.hosts() > hosts.size()) {
			return preset;
		}
		Advice advice = size.equals(advised) ? today
				: GivenAdvice.of(book, today.answers(),
						new Built(size, GivenAdvice.entry(book, today.answers(), size, preset.shape().entry())),
						Messages.text("layout.counted.entered", hosts.size()));
		return new Layout(advice, Shape.of(advice).with(size), null, hosts.size() - size.hosts(),
				List.of(notice(size, advised, hosts)));
	}

	/**
	 * Finds a size that uses all hosts, or else the largest size that fits. Prefers the
	 * recommended design.
	 */
	private static Optional<Footprint> fitting(Advice today, int hosts) {
		return Arrays.stream(Footprint.values())
			.filter((size) -> !size.nodes().single() && size.hosts() <= hosts && Presets.suits(size, today))
			.filter((size) -> size.nodes().databases() > 2 || Presets.hasWitnessSite(today))
			.max(Comparator.comparing((Footprint size) -> size.hosts() == hosts)
				.thenComparing((size) -> size.design() == today.design())
				.thenComparing(Footprint::hosts));
	}

	private static Finding notice(Nodes size, Nodes advised, List<TypedHost> hosts) {
		List<TypedHost> unused = hosts.subList(size.hosts(), hosts.size());
		Message placed = LayoutNotices.runsOn(Role.POSTGRESQL, hosts.subList(0, size.databases()))
			.then(unused.isEmpty() ? Message.NONE : Message.of("layout.unused", LayoutNotices.names(unused)));
		Message change = size.equals(advised) ? Message.NONE
				: Message.of("layout.advised", LayoutNotices.size(advised))
					.then(advised.single() ? Message.of("layout.counted.enter-one")
							: Message.of("layout.counted.enter", advised.hosts()));
		return LayoutNotices.of("hosts-decide-the-size",
				LayoutNotices.withHosts(Message.of("layout.counted", hosts.size(), LayoutNotices.size(size)), placed),
				change, Message.of("layout.counted.because"));
	}

}
