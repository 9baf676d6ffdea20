package dev.pghaadvisor.advice.layout;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.RuleBook;

/** The layouts that the answers allow, most preferred first. */
public final class AllowedLayouts {

	/** Stands for a rule's id if the search chose the size. */
	public static final String RULE = "size-meets-more-requirements";

	/**
	 * The databases and their etcd, each without HAProxy, with it, and with two or three
	 * hosts for it. Smallest first.
	 */
	public static final List<Topology> ALL = Stream
		.of(Footprint.SIMPLE_2W.nodes(), Footprint.SIMPLE_3.nodes(), Footprint.SIMPLE_3.nodes().plus(2, Role.ETCD),
				Footprint.SIMPLE_4W.nodes(), Footprint.SIMPLE_6.nodes(),
				Topology.of(4, Role.POSTGRESQL).plus(3, Role.ETCD))
		.flatMap((nodes) -> Stream.of(nodes, nodes.withProxies(0), nodes.withProxies(2), nodes.withProxies(3)))
		.sorted(Comparator.comparing(Topology::hosts).thenComparing(Topology::databases))
		.toList();

	private AllowedLayouts() {
	}

	/** The layouts of a design that use at most this many hosts. */
	public static Stream<Topology> within(Answers answers, Design design, int hosts) {
		boolean witnessSite = answers.is("sites", "two-and-witness");
		return ALL.stream()
			.filter((nodes) -> nodes.design() == design && nodes.hosts() <= hosts)
			.filter((nodes) -> witnessSite ? nodes.hasWitness() && nodes.preset().isPresent() : nodes.databases() > 2)
			// More voters or a third proxy only help against a second failure.
			.filter((nodes) -> answers.is("host-failures", "two")
					|| nodes.dedicated(Role.ETCD) != 2 && nodes.dedicated(Role.HAPROXY) != 3);
	}

	/** Returns whether a layout suits the answers, whatever their limit on hosts. */
	public static boolean suits(Topology nodes, Advice advice) {
		boolean two = advice.answers().is("host-failures", "two");
		if (two && !nodes.survivesTwo() || advice.has(Effect.RequireFull.class) && nodes.design() == Design.SIMPLE) {
			return false;
		}
		return advice.answers().is("sites", "two-and-witness") ? nodes.hasWitness()
				: (two || nodes.databases() <= 3) && !lacksSubnet(nodes, advice);
	}

	/** Database hosts in different subnets can't share a virtual IP. */
	static boolean lacksSubnet(Topology nodes, Advice advice) {
		return advice.answers().is("network", "routed") && nodes.dedicated(Role.HAPROXY) == 0
				&& advice.settings().value(ClientAccess.CHOICE) == ClientAccess.KEEPALIVED;
	}

	/** A new cluster's layouts. Those that keep apart what the rules do come first. */
	public static Stream<Topology> of(RuleBook book, Advice advice) {
		if (advice.design() == null) {
			return Stream.empty();
		}
		Answers answers = advice.answers();
		Topology ruled = advice.settings().value(Footprint.CHOICE).nodes();
		HostsAvailable limit = answers.get(HostsAvailable.CHOICE);
		if (ruled.single() || limit.compareTo(HostsAvailable.THREE) < 0) {
			return Stream.of(ruled);
		}
		Topology least = least(book, advice);
		return Stream
			.concat(answers.is("sites", "two-and-witness") ? Stream.empty() : Stream.of(least),
					within(answers, ruled.design(), limit.most()))
			.distinct()
			.sorted(Comparator.comparing((Topology nodes) -> answers.is("host-failures", "two") && !nodes.survivesTwo())
				.thenComparing((nodes) -> nodes.etcdOnDatabaseHosts() && !least.etcdOnDatabaseHosts())
				.thenComparing((nodes) -> nodes.dedicated(Role.HAPROXY) < least.dedicated(Role.HAPROXY)));
	}

	/** The rules' size without the needs that only the search can size. */
	static Topology least(RuleBook book, Advice advice) {
		Answers answers = advice.answers();
		Topology ruled = advice.settings().value(Footprint.CHOICE).nodes();
		if (!ruled.hasWitness()) {
			return ruled;
		}
		Map<String, String> plain = Map.of("host-failures", "one", "reporting", "none", "sites",
				answers.is("sites", "two-and-witness") ? "three" : answers.options().getOrDefault("sites", ""));
		Topology size = Footprint.CHOICE.read(book.size(answers, plain, ruled.design())).nodes();
		return (size.design() == ruled.design()) ? size : ruled;
	}

	/**
	 * The layout that uses most of these hosts, and keeps the advised entry point if it
	 * can.
	 */
	public static Optional<Topology> forHosts(Advice ruled, Design design, Topology advised, int hosts) {
		return Stream
			.concat(Stream.of(advised).filter((nodes) -> nodes.design() == design && nodes.hosts() <= hosts),
					within(ruled.answers(), design, hosts))
			.min(Comparator.comparing((Topology nodes) -> lacksSubnet(nodes, ruled) && !lacksSubnet(advised, ruled))
				.thenComparing((nodes) -> -nodes.hosts())
				.thenComparing((nodes) -> ruled.answers().is("host-failures", "two") && !nodes.survivesTwo())
				.thenComparing((nodes) -> nodes.databases() != advised.databases()));
	}

}
