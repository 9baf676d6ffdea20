package dev.pghaadvisor.advice.layout;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.intent.AskedLayout;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.RuleBook;

/** The layouts that the answers allow, most preferred first. */
public final class Candidates {

	/** Stands for a rule's id if the search chose the size. */
	public static final String RULE = "size-meets-more-requirements";

	private static final Nodes ETCD_APART = Footprint.SIMPLE_6.nodes();

	/**
	 * The databases and their etcd, each without HAProxy, with it, and with two or three
	 * hosts for it. Smallest first.
	 */
	public static final List<Nodes> ALL = Stream
		.of(Footprint.SIMPLE_2W.nodes(), Footprint.SIMPLE_3.nodes(), Footprint.SIMPLE_3.nodes().plus(2, Role.ETCD),
				Footprint.SIMPLE_4W.nodes(), ETCD_APART, Nodes.of(4, Role.POSTGRESQL).plus(3, Role.ETCD))
		.flatMap((nodes) -> Stream.of(nodes, nodes.withProxies(0), nodes.withProxies(2), nodes.withProxies(3)))
		.sorted(Comparator.comparing(Nodes::hosts).thenComparing(Nodes::databases))
		.toList();

	private Candidates() {
	}

	/** The layouts of a design that use at most this many hosts. */
	public static Stream<Nodes> within(Answers answers, Design design, int hosts) {
		boolean witnessSite = answers.is("sites", "two-and-witness");
		return ALL.stream()
			.filter((nodes) -> nodes.design() == design && nodes.hosts() <= hosts)
			.filter((nodes) -> witnessSite ? nodes.hasWitness() && nodes.preset().isPresent() : nodes.databases() > 2)
			// More voters or a third proxy only help against a second failure.
			.filter((nodes) -> answers.is("host-failures", "two")
					|| nodes.dedicated(Role.ETCD) != 2 && nodes.dedicated(Role.HAPROXY) != 3);
	}

	/** Returns whether a layout suits the answers, whatever their limit on hosts. */
	public static boolean suits(Nodes nodes, Advice advice) {
		boolean two = advice.answers().is("host-failures", "two");
		if (two && !nodes.survivesTwo() || advice.has(Effect.RequireFull.class) && nodes.design() == Design.SIMPLE) {
			return false;
		}
		return advice.answers().is("sites", "two-and-witness") ? nodes.hasWitness()
				: (two || nodes.databases() <= 3) && !lacksSubnet(nodes, advice);
	}

	/** Database hosts in different subnets can't share a virtual IP. */
	static boolean lacksSubnet(Nodes nodes, Advice advice) {
		return advice.answers().is("network", "routed") && nodes.dedicated(Role.HAPROXY) == 0
				&& advice.settings().value(ClientAccess.CHOICE) == ClientAccess.KEEPALIVED;
	}

	/** The layouts for a new cluster, which has a design. */
	static Stream<Nodes> of(RuleBook book, Advice advice, AskedLayout asked) {
		Answers answers = advice.answers();
		Nodes usual = advice.settings().value(Footprint.CHOICE).nodes();
		HostsAvailable limit = answers.get(HostsAvailable.CHOICE);
		if (usual.single() || asked.wish().kept() || limit.compareTo(HostsAvailable.THREE) < 0) {
			return Stream.of(usual);
		}
		boolean open = answers.derive() == Derive.ALL;
		Nodes apart = (open && usual.hosts() > HostsAvailable.THREE.most()) ? keptApart(book, answers, usual.design())
				: usual;
		Nodes first = (open && !paysForEveryLayer(answers)) ? apart : usual;
		return Stream.concat(Stream.of(first), within(answers, usual.design(), limit.most()))
			.distinct()
			.filter((nodes) -> open || nodes.preset().isPresent())
			.sorted(Comparator.comparing((Nodes nodes) -> answers.is("host-failures", "two") && !nodes.survivesTwo())
				.thenComparing((nodes) -> open && nodes.etcdOnDatabaseHosts() && !apart.etcdOnDatabaseHosts()));
	}

	/** The rules' size for the load alone. The search finds out what the targets need. */
	private static Nodes keptApart(RuleBook book, Answers answers, Design design) {
		Map<String, String> load = new HashMap<>(Map.of("availability", "99.9", "host-failures", "one"));
		load.entrySet().removeIf((one) -> !answers.questionnaire().offers(one.getKey(), one.getValue()));
		Footprint size = Footprint.CHOICE.read(book.size(answers, load, design));
		// etcd's own hosts are no reason for HAProxy's.
		load.put("hosts", "five");
		return (size == Footprint.FULL_8 && book.size(answers, load, design).equals(Footprint.FULL_3.id()))
				? ETCD_APART.withProxies(0) : size.nodes();
	}

	/**
	 * The article gives a strict SLA eight hosts, and calls them excessive for lower
	 * stakes.
	 */
	private static boolean paysForEveryLayer(Answers answers) {
		return answers.is("availability", "99.99", "99.999") && (answers.is("criticality", "mission-critical")
				|| answers.is("criticality", "revenue") && answers.is("team", "dba-on-call"));
	}

}
