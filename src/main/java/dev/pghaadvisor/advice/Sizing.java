package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.pghaadvisor.advice.earlier.EarlierAdvice;
import dev.pghaadvisor.advice.earlier.EarlierInventory;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.BrokenInvariantException;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.HostFailures;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Standby;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Messages;
import org.jspecify.annotations.Nullable;

/**
 * Adapts advice to existing hosts. Stated roles decide the layout. Without them, a
 * running cluster keeps its layout, and the number of hosts determines a new cluster's
 * size.
 *
 * @param advice the adapted advice
 * @param nodes the layout, or null if it is the advice's preset
 * @param inventory the inventory without unused hosts
 * @param notices differences from the current advice, with reasons
 */
record Sizing(Advice advice, @Nullable Nodes nodes, Map<String, ?> inventory, List<Finding> notices) {

	private static final String HOSTS = "hosts";

	private static final int FEWEST = 3;

	private static final String UNNAMED = "an unnamed host";

	/** Id of the notice about a running cluster. */
	static final String RUNNING = "running-cluster-keeps-its-design";

	private Sizing(Advice advice, Map<String, ?> inventory, List<Finding> notices) {
		this(advice, null, inventory, notices);
	}

	/** The shape to plan. The advice must have a design. */
	Shape shape() {
		Shape shape = (this.nodes != null) ? Shape.of(this.advice).with(this.nodes) : Shape.of(this.advice);
		return EarlierAdvice.lacksRepository(shape, this.inventory) ? shape.withoutBackups() : shape;
	}

	static Sizing of(RuleBook book, Answers answers, Map<String, ?> given) {
		StatedRoles stated = StatedRoles.of(given);
		Map<String, ?> inventory = stated.inventory();
		Optional<Answers> assumed = SiteSubnets.assumed(answers, inventory);
		Answers asked = EarlierAdvice.withBackupHost(assumed.orElse(answers), inventory);
		Sizing sized = laidOut(book, asked, stated);
		if (sized.advice.design() == null) {
			return sized;
		}
		// Suggestions such as strict mode depend on the hosts that the cluster really
		// has.
		Map<String, String> facts = Map.of(HOSTS, HostsAvailable.holding(sized.shape().nodes().databases()).id());
		if (sized.advice.given().isPresent() && !asked.knowing(facts).options().equals(asked.options())) {
			asked = asked.knowing(facts);
			sized = laidOut(book, asked, stated);
		}
		Answers kept = EarlierAdvice.withoutStrictMode(asked, inventory);
		if (kept != asked) {
			sized = laidOut(book, kept, stated);
		}
		List<Finding> notices = new ArrayList<>(sized.notices);
		assumed.ifPresent((changed) -> notices.add(SiteSubnets.notice()));
		if (Built.isIn(inventory)
				|| !stated.hosts().isEmpty() && !Inventory.parse(sized.shape(), sized.inventory).isExample()) {
			EarlierAdvice.replication(asked, facts).ifPresent(notices::add);
		}
		// A running cluster keeps the hardware that its files were tuned for.
		boolean suggest = sized.advice.design() != null && answers.derive() != Derive.NONE
				&& Built.read(inventory) == null;
		return new Sizing(sized.advice, sized.nodes,
				suggest ? Components.hardware(sized.advice).into(sized.inventory) : sized.inventory, notices);
	}

	private static Sizing laidOut(RuleBook book, Answers answers, StatedRoles stated) {
		Map<String, ?> inventory = stated.inventory();
		ChosenDesign chosen = new ChosenDesign(book, inventory);
		EarlierInventory earlier = EarlierInventory.of(chosen::advise, answers, inventory);
		Advice ruled = earlier.advice();
		boolean kept = EarlierAdvice.appliesTo(answers, inventory);
		if (earlier.built() != null && ruled.given().isPresent()) {
			// The hosts' roles already have today's design.
			ruled = book.advise(ruled.answers());
		}
		Advice best = kept ? ruled : BestSize.of(book, ruled);
		// Hosts that don't match the best size keep the entry point that the rules give
		// them.
		boolean fits = best == ruled || stated.hosts().isEmpty()
				|| stated.hosts().size() == Shape.of(best).nodes().hosts()
				|| Shape.of(best).entry() == Shape.of(ruled).entry();
		// Hosts for the rules' size keep it, even if a smaller one would leave room for a
		// standby.
		fits &= best == ruled || !ruled.answers().is("sites", "two", "distant")
				|| stated.hosts().size() != Shape.of(ruled).nodes().hosts()
				|| stated.hosts().size() == Shape.of(best).nodes().hosts();
		Sizing sized = withRoles(book, fits ? best : ruled, earlier.built(), stated);
		if (kept && ruled.given().isPresent() && sized.advice.design() != ruled.design()) {
			// The hosts led to today's design anyway, so compare them with today's
			// advice.
			Sizing today = withRoles(book, book.advise(ruled.answers()), null, stated);
			sized = today.shape().equals(sized.shape()) ? today : sized;
		}
		List<Finding> notices = new ArrayList<>(sized.notices);
		if (sized.advice.design() == ruled.design()) {
			chosen.notice(ruled)
				.ifPresent((notice) -> notices.add(notice.change().isEmpty() ? notices.size() : 0, notice));
		}
		notices.addAll(earlier.notices());
		return new Sizing(sized.advice, sized.nodes, sized.inventory, notices);
	}

	/** Plans the cluster. The advice must have a design. */
	ClusterPlan plan() {
		Inventory parsed = Inventory.parse(shape(), this.inventory);
		try {
			ClusterPlan plan = Components.plan(this.advice, shape(), parsed);
			return EarlierAdvice.hadMirroredStandby(plan, this.inventory)
					? Components.plan(this.advice, shape(), parsed.withMirroredStandby(shape())) : plan;
		}
		catch (BrokenInvariantException ex) {
			// The tuning never breaks an invariant, but the user's own settings can.
			throw parsed.ownSettings().isEmpty() ? ex : UnfitSettings.refusal(ex, parsed);
		}
	}

	private static Sizing withRoles(RuleBook book, Advice today, @Nullable Built built, StatedRoles stated) {
		Sizing usual = sized(book, today, built, stated.inventory());
		if (usual.advice.design() == null) {
			return usual;
		}
		Shape shape = usual.shape();
		boolean existingEtcd = stated.existingEtcd() || built == null && !stated.any() && stated.hosts().size() < FEWEST
				&& today.answers().get(HostsAvailable.CHOICE) == HostsAvailable.TWO
				&& "existing".equals(today.answers().options().get("etcd"));
		Nodes nodes = OwnLayout.of(stated, shape.nodes(), built != null, existingEtcd).orElse(shape.nodes());
		if (built != null) {
			OwnLayout.checkChange(built, nodes, stated.inventory().get("design"));
		}
		if (nodes.equals(shape.nodes())) {
			return usual;
		}
		String because = (existingEtcd && !stated.any()) ? "Your existing etcd provides the quorum."
				: "You chose the hosts' roles.";
		Map<String, Object> inventory = new HashMap<>(stated.inventory());
		if (built != null && nodes.design() != shape.design()) {
			inventory.put(InventoryFields.FORMER_DESIGN.id(), shape.design().id());
		}
		if (built != null && shape.hasReportingReplica()
				&& Objects.toString(inventory.get("reportingHost"), "").isBlank()
				&& nodes.databases() > shape.nodes().databases() && inventory.get(HOSTS) instanceof List<?> hosts
				&& hosts.get(shape.nodes().databases() - 1) instanceof Map<?, ?> last
				&& last.get("name") instanceof String name) {
			// An earlier answers.yaml has no name for the reporting replica, which was
			// its last database host.
			inventory.put("reportingHost", name);
		}
		Advice advice = advise(book, today, new Built(nodes, entry(book, today, nodes, shape.entry())), because);
		List<Finding> notices = new ArrayList<>();
		String uses = "The files are for the " + words(nodes) + "."
				+ ((inventory.get(HOSTS) instanceof List<?> hosts && hosts.size() == nodes.hosts())
						? placed(nodes, hosts) : "");
		if (built != null || !stated.hosts().isEmpty()) {
			notices.add((built != null) ? notice("running-cluster-changes-shape", uses,
					"Run reshape.yml instead of site.yml. It shows what will restart before it changes anything.",
					"The roles differ from those that the cluster was built with.")
					: notice("roles-decide-the-layout", uses,
							today(today).filter((one) -> !words(one.nodes()).equals(words(nodes)) && !existingEtcd)
								.map((one) -> "Your answers call for the " + words(one.nodes()) + ".")
								.orElse(""),
							because));
		}
		notices.addAll(shortfalls(today, nodes));
		return new Sizing(advice, nodes, inventory, notices);
	}

	/** Warns about answers that the user's layout doesn't meet. */
	private static List<Finding> shortfalls(Advice today, Nodes nodes) {
		List<Finding> notices = new ArrayList<>();
		if (today.has(Effect.RequireFull.class) && nodes.design() == Design.SIMPLE) {
			notices.add(notice("roles-lack-haproxy", "Your answers need HAProxy, but no host runs it.",
					"Give at least two hosts the role haproxy.", "You chose the hosts' roles."));
		}
		if (today.answers().get(HostFailures.CHOICE) == HostFailures.TWO && !nodes.survivesTwo()) {
			notices.add(notice("roles-survive-one-failure", "These hosts don't survive two failures.",
					"Use at least three database hosts, and five etcd members or dedicated etcd hosts.",
					"You chose the hosts' roles."));
		}
		return notices;
	}

	private static String placed(Nodes nodes, List<?> hosts) {
		if (names(hosts).contains(UNNAMED)) {
			return "";
		}
		return Nodes.ASSIGNED.stream()
			.filter(nodes::has)
			.map((role) -> " %s runs on %s.".formatted(role.programs().get(0),
					names(IntStream.range(0, hosts.size())
						.filter((index) -> nodes.roles().get(index).contains(role))
						.mapToObj(hosts::get)
						.toList())))
			.collect(Collectors.joining());
	}

	private static Sizing sized(RuleBook book, Advice today, @Nullable Built built, Map<String, ?> inventory) {
		if (built != null) {
			return today(today).filter(built::equals).isPresent() ? new Sizing(today, inventory, List.of())
					: running(book, today, built, inventory);
		}
		return (today.design() != null && inventory.get(HOSTS) instanceof List<?> hosts && hosts.size() >= FEWEST)
				? counted(book, today, hosts, inventory) : new Sizing(today, inventory, List.of());
	}

	private static Optional<Built> today(Advice today) {
		return (today.design() == null) ? Optional.empty() : Optional
			.of(new Built(today.settings().value(Footprint.CHOICE), today.settings().value(ClientAccess.CHOICE)));
	}

	private static Sizing running(RuleBook book, Advice today, Built built, Map<String, ?> inventory) {
		String advised = today(today).map((one) -> "recommend the " + words(one.nodes()))
			.orElse("find no design for these answers");
		return new Sizing(
				advise(book, today, built,
						"The cluster was built this way, and the advisor doesn't change a running cluster's design."),
				built.nodes(), inventory,
				List.of(notice(RUNNING, "The files keep the " + words(built.nodes()) + ".",
						"For a new cluster, the current rules " + advised + "."
								+ ((today.design() == Design.FULL && built.nodes().design() == Design.SIMPLE
										&& built.entry() == ClientAccess.KEEPALIVED
										&& Platform.of(today.settings()).installed())
												? " " + Messages.text("kept.running.change") : ""),
						"The layout only changes if you change the hosts' roles.")));
	}

	private static Sizing counted(RuleBook book, Advice today, List<?> hosts, Map<String, ?> inventory) {
		Footprint advised = today.settings().value(Footprint.CHOICE);
		Footprint size = (advised.hosts() == hosts.size()) ? advised : fitting(today, hosts.size()).orElse(advised);
		if (size.hosts() > hosts.size() || (size == advised && hosts.size() == size.hosts())) {
			return new Sizing(today, inventory, List.of());
		}
		Map<String, Object> used = new HashMap<>(inventory);
		used.put(HOSTS, hosts.subList(0, size.hosts()));
		List<?> unused = hosts.subList(size.hosts(), hosts.size());
		Advice advice = (size == advised) ? today
				: advise(book, today,
						new Built(size, entry(book, today, size.nodes(), today.settings().value(ClientAccess.CHOICE))),
						"You entered " + hosts.size() + " hosts.");
		return new Sizing(advice, used, List.of(notice("hosts-decide-the-size",
				"You entered %d hosts, and the files are for the %s.".formatted(hosts.size(), words(size.nodes()))
						+ " PostgreSQL runs on " + names(hosts.subList(0, size.nodes().databases())) + "."
						+ (unused.isEmpty() ? "" : " Not used: " + names(unused) + "."),
				(size == advised) ? ""
						: "Your answers call for the %s. Enter %s to get that size.".formatted(words(advised.nodes()),
								advised.nodes().single() ? "one host" : advised.hosts() + " hosts"),
				"More database hosts wouldn't make a failover faster. Roles are assigned in list order, so "
						+ "enter the database hosts first. To use every host, give each one its roles.")));
	}

	/**
	 * Finds a size that uses all hosts, or else the largest size that fits. Prefers the
	 * recommended design.
	 */
	private static Optional<Footprint> fitting(Advice today, int hosts) {
		return Arrays.stream(Footprint.values())
			.filter((size) -> !size.nodes().single() && size.hosts() <= hosts && SizeOptions.suits(size, today))
			.filter((size) -> size.nodes().databases() > 2 || SizeOptions.hasWitnessSite(today))
			.max(Comparator.comparing((Footprint size) -> size.hosts() == hosts)
				.thenComparing((size) -> size.design() == today.design())
				.thenComparing(Footprint::hosts));
	}

	static Advice advise(RuleBook book, Advice today, Built built, String because) {
		Nodes nodes = built.nodes();
		return book.advise(today.answers(), nodes.design(), nodes.failover(), settings(book, today, built), because);
	}

	/** One server has no entry point that a cluster could keep, and needs none. */
	private static ClientAccess entry(RuleBook book, Advice today, Nodes nodes, ClientAccess usual) {
		if (nodes.single()) {
			return ClientAccess.DIRECT;
		}
		return (usual != ClientAccess.DIRECT) ? usual
				: book.settings(today.answers(), nodes.design()).value(ClientAccess.CHOICE);
	}

	/** Returns all the settings for a given size and entry point. */
	private static Map<String, String> settings(RuleBook book, Advice today, Built built) {
		Settings ruled = book.settings(today.answers(), built.nodes().design());
		Map<String, String> settings = new HashMap<>();
		settings.put(Footprint.CHOICE.id(), built.nodes().nearest().id());
		settings.put(ClientAccess.CHOICE.id(), built.entry().id());
		settings.put("database-hosts", String.valueOf(built.nodes().databases()));
		if (built.nodes().databases() == 2 && "2".equals(ruled.asMap().get(Synchronous.NODE_COUNT.id()))) {
			settings.put(Synchronous.NODE_COUNT.id(), "1");
		}
		if (!built.nodes().survivesTwo()) {
			settings.put("database-host-losses", built.nodes().single() ? "0" : "1");
		}
		if (!built.nodes().single() && ruled.value(Standby.CHOICE) == Standby.SERVER) {
			settings.put(Standby.CHOICE.id(), Standby.NONE.id());
		}
		settings.put(Balancer.CHOICE.id(), built.entry().balanced()
				? Named.find(Balancer.class, today.answers().option("network")).orElse(Balancer.OTHER).id() : "none");
		return settings;
	}

	private static String words(Nodes size) {
		return size.single() ? "design without automatic failover"
				: size.design().id() + " design on " + size.hosts() + " hosts";
	}

	private static String names(List<?> hosts) {
		List<String> names = new ArrayList<>();
		for (Object host : hosts) {
			Map<?, ?> map = (host instanceof Map<?, ?> given) ? given : Map.of();
			Object name = map.get("name");
			try {
				names.add(HostName.parse(Objects.toString(name, "")).value());
			}
			catch (IllegalArgumentException ex) {
				String address = Objects.toString(map.get("address"), "");
				names.add(Ipv4Address.isOne(address) ? address : UNNAMED);
			}
		}
		return String.join(", ", names);
	}

	static Finding notice(String rule, String message, String change, String because) {
		return new Finding(rule, new Effect.Warn(message, change), Map.of(), because, List.of());
	}

}
