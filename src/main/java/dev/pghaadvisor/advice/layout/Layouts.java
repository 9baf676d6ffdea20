package dev.pghaadvisor.advice.layout;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.intent.AskedLayout;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.HostFailures;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Standby;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Failover;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.Messages;

/** Turns roles into a {@link Layout}, with the rules' advice for exactly those hosts. */
public final class Layouts {

	private final RuleBook book;

	private final AskedLayout asked;

	/** A search asks about the same answers for each of its sizes. */
	private final Map<List<Object>, Advice> advised = new HashMap<>();

	public Layouts(RuleBook book, AskedLayout asked) {
		this.book = book;
		this.asked = asked;
	}

	/** The rules' advice, in the design that the request wishes for. */
	public Advice ruled(Answers answers) {
		return this.advised.computeIfAbsent(List.of(answers), (key) -> this.asked.wish().advise(this.book, answers));
	}

	/** The layout for one of the {@link Candidates}. */
	public Layout chosen(Answers answers, Nodes nodes) {
		Advice ruled = ruled(answers);
		if (this.asked.running() == null && this.asked.hosts().size() < HostsAvailable.THREE.most()
				&& answers.is("hosts", "two") && answers.is("etcd", "existing") && !nodes.single()) {
			// Two hosts and the answer that an etcd exists need no endpoints.
			return given(answers, new Built(new Nodes(OwnLayout.withoutEtcd(nodes, 0)), entry(ruled, nodes)),
					Message.of("layout.etcd.because"));
		}
		if (nodes.equals(ruled.settings().value(Footprint.CHOICE).nodes()) && !Candidates.lacksSubnet(nodes, ruled)) {
			return Layout.of(ruled, nodes);
		}
		Advice asIf = ruled.given().isEmpty() ? ruled : this.advised.computeIfAbsent(List.of(answers, nodes.design()),
				(key) -> this.book.asIf(answers, nodes.design(), Failover.AUTOMATIC));
		Advice advice = ofCluster(asIf, new Built(nodes, entry(ruled, nodes)),
				ruled.given().orElse(Messages.text("size.smallest")));
		return Layout.of(ruled.given().isPresent() ? advice : advice.chosenBy(Candidates.RULE), nodes);
	}

	/** A layout that the request dictates. Suggestions such as strict mode follow it. */
	public Layout given(Answers open, Built built, Message because) {
		Nodes nodes = built.nodes();
		Answers answers = open.knowing(Layout.facts(nodes));
		Advice asIf = this.book.asIf(answers, nodes.design(), nodes.failover());
		return Layout.of(nodes.single()
				? asIf.fixed(settings(this.book.settings(answers, nodes.design()), answers, built), because.english())
				: ofCluster(asIf, built, because.english()), nodes);
	}

	/** Gives other roles the usual entry point. One server has none to pass on. */
	public Built with(Answers answers, Nodes nodes, ClientAccess usual) {
		return new Built(nodes, nodes.single() ? ClientAccess.DIRECT : (usual != ClientAccess.DIRECT) ? usual
				: this.book.settings(answers, nodes.design()).value(ClientAccess.CHOICE));
	}

	/** The entry point that a new cluster gets with these roles. */
	public static ClientAccess entry(Advice ruled, Nodes nodes) {
		return Candidates.lacksSubnet(nodes, ruled) ? ClientAccess.MULTI_HOST
				: ruled.settings().value(ClientAccess.CHOICE);
	}

	/** Corrects the rules' settings for a layout that they didn't choose. */
	private static Advice ofCluster(Advice asIf, Built built, String because) {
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
