package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import dev.pghaadvisor.advice.earlier.EarlierInventory;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import org.jspecify.annotations.Nullable;

/**
 * Adapts advice to existing hosts. A running cluster keeps its design, and the number of
 * hosts determines the size.
 *
 * @param advice the adapted advice
 * @param inventory the inventory without unused hosts
 * @param notices differences from the current advice, with reasons
 */
record Sizing(Advice advice, Map<String, ?> inventory, List<Finding> notices) {

	private static final String HOSTS = "hosts";

	private static final int FEWEST = 3;

	/** Id of the notice about a running cluster. */
	static final String RUNNING = "running-cluster-keeps-its-design";

	static Sizing of(RuleBook book, Answers answers, Map<String, ?> inventory) {
		EarlierInventory earlier = EarlierInventory.of(book, answers, inventory);
		Sizing sized = sized(book, earlier.advice(), earlier.built(), inventory);
		List<Finding> notices = new ArrayList<>(sized.notices);
		notices.addAll(earlier.notices());
		// A running cluster keeps the hardware that its files were tuned for.
		boolean suggest = sized.advice.design() != null && answers.derive() != Derive.NONE
				&& Built.read(inventory) == null;
		return new Sizing(sized.advice,
				suggest ? Components.hardware(sized.advice).into(sized.inventory) : sized.inventory, notices);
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
		String advised = today(today).map((one) -> "recommend the " + words(one.size()))
			.orElse("find no design for these answers");
		return new Sizing(
				book.advise(today.answers(), built.size().design(), settings(today, built),
						"The cluster was built this way, and the advisor doesn't change a running cluster's design."),
				inventory,
				List.of(notice(RUNNING, "The files keep the " + words(built.size()) + ".",
						"For a new cluster, the current rules " + advised + ".",
						"To change the design, build a new cluster and move the data.")));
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
				: book.advise(today.answers(), size.design(),
						settings(today, new Built(size, today.settings().value(ClientAccess.CHOICE))),
						"You entered " + hosts.size() + " hosts.");
		return new Sizing(advice, used,
				List.of(notice("hosts-decide-the-size",
						"You entered %d hosts, and the files are for the %s.".formatted(hosts.size(), words(size))
								+ " PostgreSQL runs on " + names(hosts.subList(0, size.nodes().databases())) + "."
								+ (unused.isEmpty() ? "" : " Not used: " + names(unused) + "."),
						(size == advised) ? ""
								: "Your answers call for the %s. Enter %d hosts to get that size."
									.formatted(words(advised), advised.hosts()),
						"More database hosts wouldn't make a failover faster. Roles are assigned in list order, so "
								+ "enter the database hosts first.")));
	}

	/**
	 * Finds a size that uses all hosts, or else the largest size that fits. Prefers the
	 * recommended design.
	 */
	private static Optional<Footprint> fitting(Advice today, int hosts) {
		return Arrays.stream(Footprint.values())
			.filter((size) -> size.hosts() <= hosts && SizeOptions.suits(size, today))
			.filter((size) -> size.nodes().databases() > 2 || SizeOptions.hasWitnessSite(today))
			.max(Comparator.comparing((Footprint size) -> size.hosts() == hosts)
				.thenComparing((size) -> size.design() == today.design())
				.thenComparing(Footprint::hosts));
	}

	/** Returns all the settings for a given size and entry point. */
	private static Map<String, String> settings(Advice today, Built built) {
		Map<String, String> settings = new HashMap<>();
		settings.put(Footprint.CHOICE.id(), built.size().id());
		settings.put(ClientAccess.CHOICE.id(), built.entry().id());
		settings.put("database-hosts", String.valueOf(built.size().nodes().databases()));
		if (built.size().nodes().databases() == 2
				&& "2".equals(today.settings().asMap().get(Synchronous.NODE_COUNT.id()))) {
			settings.put(Synchronous.NODE_COUNT.id(), "1");
		}
		if (!built.size().nodes().survivesTwo()) {
			settings.put("database-host-losses", "1");
		}
		settings.put(Balancer.CHOICE.id(), built.entry().balanced()
				? Named.find(Balancer.class, today.answers().option("network")).orElse(Balancer.OTHER).id() : "none");
		return settings;
	}

	private static String words(Footprint size) {
		return size.design().id() + " design on " + size.hosts() + " hosts";
	}

	private static String names(List<?> hosts) {
		List<String> names = new ArrayList<>();
		for (Object host : hosts) {
			Object name = (host instanceof Map<?, ?> map) ? map.get("name") : null;
			try {
				names.add(HostName.parse(Objects.toString(name, "")).value());
			}
			catch (IllegalArgumentException ex) {
				names.add("an unnamed host");
			}
		}
		return String.join(", ", names);
	}

	private static Finding notice(String rule, String message, String change, String because) {
		return new Finding(rule, new Effect.Warn(message, change), Map.of(), because, List.of());
	}

}
