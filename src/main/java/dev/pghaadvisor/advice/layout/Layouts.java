package dev.pghaadvisor.advice.layout;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import dev.pghaadvisor.advice.intent.AskedLayout;
import dev.pghaadvisor.plan.PlanChoices;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.HostFailures;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Standby;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Failover;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Message;

/** Turns roles into a {@link Layout}, with the rules' advice for exactly those hosts. */
public final class Layouts {

	private final RuleBook book;

	private final AskedLayout asked;

	private final Function<Answers, Advice> rules;

	/** A search asks about the same answers for each of its sizes. */
	private final Map<List<Object>, Advice> advised = new HashMap<>();

	private Layouts(RuleBook book, AskedLayout asked, Function<Answers, Advice> rules) {
		this.book = book;
		this.asked = asked;
		this.rules = rules;
	}

	/** Layouts in the design that the rules favour. */
	public static Layouts favoured(RuleBook book, AskedLayout asked) {
		return new Layouts(book, asked, book::advise);
	}

	/** Layouts in this design, wherever the answers allow it. */
	public Layouts in(Design design) {
		return new Layouts(this.book, this.asked, (answers) -> adviseIn(design, answers));
	}

	/** Layouts in the design that the request asks for, or these if it asks for none. */
	public Layouts asWished() {
		Design wish = this.asked.wish();
		if (wish == null) {
			return this;
		}
		return new Layouts(this.book, this.asked, (answers) -> {
			Advice advice = adviseIn(wish, answers);
			return (advice.design() == ruled(answers).design()) ? advice : advice.imposed(Message.of("chosen.because"));
		});
	}

	private Advice adviseIn(Design design, Answers answers) {
		Advice favoured = ruled(answers);
		if (favoured.design() == design || !favoured.allows(design)) {
			return favoured;
		}
		Advice other = asIf(answers, design);
		// Own rules can lack a size for that design.
		return (other.settings().value(Footprint.CHOICE).design() == design) ? other : favoured;
	}

	private Advice asIf(Answers answers, Design design) {
		return this.advised.computeIfAbsent(List.of(answers, design),
				(key) -> this.book.asIf(answers, design, Failover.AUTOMATIC));
	}

	/** The rules' advice, before any search. */
	public Advice ruled(Answers answers) {
		return this.advised.computeIfAbsent(List.of(answers), (key) -> this.rules.apply(answers));
	}

	/** The sizes that the answers allow, the most preferred first. */
	public List<Topology> sizes(Answers answers) {
		Advice ruled = ruled(answers);
		return AllowedLayouts.of(this.book, ruled).map((size) -> onExistingEtcd(size, ruled)).distinct().toList();
	}

	/**
	 * Users who have an etcd order no host or disk for another. Hosts that come without
	 * its endpoints still get their own.
	 */
	private Topology onExistingEtcd(Topology size, Advice ruled) {
		boolean costsHardware = size.dedicated(Role.ETCD) > 0 || ruled.answers().is("layers", "separate")
				|| ruled.settings().value(PlanChoices.OWN_ETCD_DISK);
		if (!costsHardware || !canUseExistingEtcd(ruled)) {
			return size;
		}
		Topology smaller = new Topology(OwnLayout.withoutEtcd(size, 0));
		int entered = this.asked.hosts().size();
		Built running = this.asked.running();
		if (running != null) {
			return running.nodes().has(Role.ETCD) ? size : smaller;
		}
		return (entered == 0 || this.asked.existingEtcd() && entered == smaller.hosts()) ? smaller : size;
	}

	/**
	 * A standby site needs its own etcd, and so does an old Patroni. A witness that the
	 * user named stays.
	 */
	private static boolean canUseExistingEtcd(Advice ruled) {
		Answers answers = ruled.answers();
		return answers.is("etcd", "existing") && answers.is("sites", "one", "three")
				&& answers.is("hosts", "three", "five", "eight-or-more")
				&& Platform.of(ruled.settings()).etcdApi() == Platform.EtcdApi.V3;
	}

	/**
	 * Returns whether a rule gives etcd or HAProxy its own hosts, whatever the search
	 * finds.
	 */
	public boolean separatesLayers(Answers answers) {
		Topology least = AllowedLayouts.least(this.book, ruled(answers));
		boolean onlyProxiesToSeparate = answers.is("layers", "separate") && canUseExistingEtcd(ruled(answers));
		return least.dedicated(Role.HAPROXY) > 0 || !least.etcdOnDatabaseHosts() || onlyProxiesToSeparate;
	}

	/** The layout for one of the {@link AllowedLayouts}. */
	public Layout ofSize(Answers answers, Topology nodes) {
		Advice ruled = ruled(answers);
		if (this.asked.running() == null && this.asked.hosts().size() < HostsAvailable.THREE.most()
				&& answers.is("hosts", "two") && answers.is("etcd", "existing") && !nodes.single()) {
			// Two hosts and the answer that an etcd exists need no endpoints.
			return imposed(answers, new Built(new Topology(OwnLayout.withoutEtcd(nodes, 0)), entry(ruled, nodes)),
					Message.of("layout.etcd.because"));
		}
		if (nodes.equals(ruled.settings().value(Footprint.CHOICE).nodes())
				&& !AllowedLayouts.lacksSubnet(nodes, ruled)) {
			return Layout.of(ruled, nodes);
		}
		Advice asIf = ruled.given().isEmpty() ? ruled : asIf(answers, nodes.design());
		Advice advice = ofCluster(asIf, new Built(nodes, entry(ruled, nodes)),
				ruled.given().orElse(Message.of("size.smallest")));
		return Layout.of(ruled.given().isPresent() ? advice : advice.chosenBy(AllowedLayouts.RULE), nodes);
	}

	/** A layout that the request dictates. Suggestions such as strict mode follow it. */
	public Layout imposed(Answers open, Built built, Message because) {
		Topology nodes = built.nodes();
		Answers answers = open.knowing(Layout.facts(nodes));
		Advice asIf = this.book.asIf(answers, nodes.design(), nodes.failover());
		return Layout.of(nodes.single()
				? asIf.fixed(settings(this.book.settings(answers, nodes.design()), answers, built), because)
				: ofCluster(asIf, built, because), nodes);
	}

	/** Gives other roles the usual entry point. One server has none to pass on. */
	public Built withEntryPoint(Answers answers, Topology nodes, ClientAccess usual) {
		return new Built(nodes, nodes.single() ? ClientAccess.DIRECT : (usual != ClientAccess.DIRECT) ? usual
				: this.book.settings(answers, nodes.design()).value(ClientAccess.CHOICE));
	}

	/** The entry point that a new cluster gets with these roles. */
	public static ClientAccess entry(Advice ruled, Topology nodes) {
		return AllowedLayouts.lacksSubnet(nodes, ruled) ? ClientAccess.MULTI_HOST
				: ruled.settings().value(ClientAccess.CHOICE);
	}

	/** Corrects the rules' settings for a layout that they didn't choose. */
	private static Advice ofCluster(Advice asIf, Built built, Message because) {
		Advice advice = asIf.fixed(settings(asIf.settings(), asIf.answers(), built), because);
		// With three database hosts in three sites, every replica is in another site.
		int fewest = (asIf.answers().get(HostFailures.CHOICE) == HostFailures.TWO) ? 3 : 4;
		// Patroni's file quotes this reason, so it can't depend on who chose the layout.
		return (built.nodes().databases() < fewest
				&& "2".equals(asIf.settings().asMap().get(Synchronous.NODE_COUNT.id())))
						? advice.overriding(Map.of(Synchronous.NODE_COUNT.id(), "1"), Message.of("layout.one-confirms"))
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
