package dev.pghaadvisor.advice.layout;

import java.util.HashMap;
import java.util.Map;

import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.HostFailures;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Standby;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Messages;

/** Asks the rules for the settings of a layout that they didn't choose. */
final class GivenAdvice {

	private GivenAdvice() {
	}

	static Advice of(RuleBook book, Answers answers, Built built, String because) {
		Nodes nodes = built.nodes();
		Advice asIf = book.asIf(answers, nodes.design(), nodes.failover());
		return nodes.single() ? asIf.fixed(settings(book.settings(answers, nodes.design()), answers, built), because)
				: ofCluster(asIf, built, because);
	}

	/** All sizes of a design start from the same advice, so a search only asks once. */
	static Advice ofCluster(Advice asIf, Built built, String because) {
		Advice advice = asIf.fixed(settings(asIf.settings(), asIf.answers(), built), because);
		// With three database hosts in three sites, every replica is in another site.
		int fewest = (asIf.answers().get(HostFailures.CHOICE) == HostFailures.TWO) ? 3 : 4;
		// Patroni's file quotes this reason, so it can't depend on who chose the layout.
		return (built.nodes().databases() < fewest
				&& "2".equals(asIf.settings().asMap().get(Synchronous.NODE_COUNT.id())))
						? advice.overriding(Map.of(Synchronous.NODE_COUNT.id(), "1"),
								Messages.text("layout.one-confirms"))
						: advice;
	}

	private static Map<String, String> settings(Settings ruled, Answers answers, Built built) {
		Map<String, String> settings = new HashMap<>();
		settings.put(Footprint.CHOICE.id(), built.nodes().nearest().id());
		settings.put(ClientAccess.CHOICE.id(), built.entry().id());
		settings.put("database-hosts", String.valueOf(built.nodes().databases()));
		if (!built.nodes().survivesTwo()) {
			settings.put("database-host-losses", built.nodes().single() ? "0" : "1");
		}
		if (!built.nodes().single() && ruled.value(Standby.CHOICE) == Standby.SERVER) {
			settings.put(Standby.CHOICE.id(), Standby.NONE.id());
		}
		settings.put(Balancer.CHOICE.id(), built.entry().balanced()
				? Named.find(Balancer.class, answers.option("network")).orElse(Balancer.OTHER).id() : "none");
		return settings;
	}

}
