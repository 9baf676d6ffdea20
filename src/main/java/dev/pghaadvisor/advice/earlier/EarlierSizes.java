package dev.pghaadvisor.advice.earlier;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.intent.Intent;
import dev.pghaadvisor.advice.layout.Layout;
import dev.pghaadvisor.advice.layout.Layouts;
import dev.pghaadvisor.advice.layout.Sizes;
import dev.pghaadvisor.advice.planner.Planner;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.RuleBook;

/** Earlier releases gave hosts without roles one of the presets, by their number. */
final class EarlierSizes {

	private EarlierSizes() {
	}

	/** States the roles that the request's hosts got by their position. */
	static Intent keep(RuleBook book, Intent intent) {
		if (EarlierRequests.takesTodaysSizes(intent)) {
			return intent;
		}
		Planner planner = new Planner(book, intent);
		return planner.newCluster()
			.map((advised) -> roles(book, intent, planner.rulesAdvice(), advised))
			.map((roles) -> intent.with(intent.layout().withRolesByPosition(roles)))
			.orElse(intent);
	}

	private static Built roles(RuleBook book, Intent intent, Advice ruled, Layout advised) {
		int hosts = intent.layout().hosts().size();
		Nodes preferred = EarlierRequests.mightRun(intent) ? Shape.of(ruled).nodes() : advised.nodes();
		Nodes size = preset(ruled, preferred, hosts).or(() -> preset(ruled, advised.nodes(), advised.nodes().hosts()))
			.orElse(advised.nodes());
		boolean enoughHosts = hosts >= size.hosts();
		if (enoughHosts && size.equals(advised.nodes())) {
			return advised.built();
		}
		ClientAccess entry = enoughHosts ? Layouts.entry(ruled, size) : ruled.settings().value(ClientAccess.CHOICE);
		return Layouts.favoured(book, intent.layout()).withEntryPoint(ruled.answers(), size, entry);
	}

	/**
	 * Finds a preset that uses all hosts, or else the largest that fits. Prefers the
	 * advised design.
	 */
	private static Optional<Nodes> preset(Advice today, Nodes advised, int hosts) {
		List<Nodes> presets = Stream.of(Footprint.values()).map(Footprint::nodes).toList();
		// Only the advice led to a fourth database host, such as for a reporting replica.
		return presets.stream()
			.filter((size) -> size.hosts() == hosts && size.design() == advised.design()
					&& (size.equals(advised) || size.databases() == 4 && advised.databases() == 4))
			.findFirst()
			.or(() -> presets.stream()
				.filter((size) -> size.hosts() <= hosts && !size.single() && Sizes.suits(size, today))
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
