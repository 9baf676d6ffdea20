package dev.pghaadvisor.advice.layout;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.intent.AskedLayout;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Failover;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Messages;

import org.springframework.util.function.SingletonSupplier;

/** The layouts of one design that fit into the user's hosts, most preferred first. */
public final class Candidates {

	/** Stands for a rule's id if the search chose the size. */
	public static final String RULE = "size-meets-more-requirements";

	private static final Nodes ETCD_APART = Footprint.SIMPLE_6.nodes();

	/**
	 * The databases and their etcd, each without HAProxy, with it, and with two or three
	 * hosts for it.
	 */
	private static final List<Nodes> ALL = Stream
		.of(Footprint.SIMPLE_2W.nodes(), Footprint.SIMPLE_3.nodes(), Footprint.SIMPLE_3.nodes().plus(2, Role.ETCD),
				Footprint.SIMPLE_4W.nodes(), ETCD_APART, Nodes.of(4, Role.POSTGRESQL).plus(3, Role.ETCD))
		.flatMap((nodes) -> Stream.of(nodes, nodes.withProxies(0), nodes.withProxies(2), nodes.withProxies(3)))
		.sorted(Comparator.comparing(Nodes::hosts).thenComparing(Nodes::databases))
		.toList();

	private Candidates() {
	}

	/** Smallest first. */
	public static Stream<Nodes> within(Advice advice) {
		Answers answers = advice.answers();
		int most = answers.get(HostsAvailable.CHOICE).most();
		return ALL.stream()
			.filter((nodes) -> nodes.design() == advice.design() && nodes.hosts() <= most)
			.filter((nodes) -> Presets.hasWitnessSite(advice) ? nodes.hasWitness() && nodes.preset().isPresent()
					: nodes.databases() > 2)
			// More voters or a third proxy only help against a second failure.
			.filter((nodes) -> answers.is("host-failures", "two")
					|| nodes.dedicated(Role.ETCD) != 2 && nodes.dedicated(Role.HAPROXY) != 3);
	}

	/**
	 * Requests without derived answers start from the size that earlier releases gave
	 * them.
	 */
	static Stream<Layout> of(RuleBook book, Layout ruled, AskedLayout asked) {
		Advice advice = ruled.advice();
		Answers answers = advice.answers();
		Nodes usual = ruled.shape().nodes();
		if (usual.single() || asked.wish().kept()
				|| answers.get(HostsAvailable.CHOICE).compareTo(HostsAvailable.THREE) < 0) {
			return Stream.of(ruled);
		}
		boolean open = answers.derive() == Derive.ALL;
		Nodes apart = (open && usual.hosts() > CountedLayout.FEWEST) ? keptApart(book, answers, usual.design()) : usual;
		Nodes first = (open && !paysForEveryLayer(answers)) ? apart : usual;
		// Hosts without roles get them by position, which only a preset defines.
		boolean anyRoles = open && (asked.hosts().isEmpty() || asked.statesRoles());
		Supplier<Advice> asIf = SingletonSupplier
			.of(() -> advice.given().isEmpty() ? advice : book.asIf(answers, usual.design(), Failover.AUTOMATIC));
		return Stream.concat(Stream.of(first), within(advice))
			.distinct()
			.filter((nodes) -> anyRoles || nodes.preset().isPresent())
			.sorted(Comparator.comparing((Nodes nodes) -> answers.is("host-failures", "two") && !nodes.survivesTwo())
				.thenComparing((nodes) -> open && nodes.etcdOnDatabaseHosts() && !apart.etcdOnDatabaseHosts()))
			.toList()
			.stream()
			.map((nodes) -> nodes.equals(usual) ? ruled : layout(advice, asIf.get(), nodes));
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

	private static Layout layout(Advice ruled, Advice asIf, Nodes nodes) {
		ClientAccess entry = ruled.settings().value(ClientAccess.CHOICE);
		// Database hosts in different subnets can't share a virtual IP.
		boolean apart = entry == ClientAccess.KEEPALIVED && ruled.answers().is("network", "routed")
				&& nodes.dedicated(Role.HAPROXY) == 0;
		Advice advice = GivenAdvice.ofCluster(asIf, new Built(nodes, apart ? ClientAccess.MULTI_HOST : entry),
				ruled.given().orElse(Messages.text("size.smallest")));
		return new Layout(ruled.given().isPresent() ? advice : advice.chosenBy(RULE), Shape.of(advice).with(nodes),
				null, 0, List.of());
	}

}
