package dev.pghaadvisor.fuzz;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.bundle.Pairwise;
import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.ClusterName;
import dev.pghaadvisor.plan.inventory.DatabaseRole.Grant;
import dev.pghaadvisor.plan.inventory.DatabaseRole.Right;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.SqlName;
import dev.pghaadvisor.plan.network.DomainName;
import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.InterfaceName;
import dev.pghaadvisor.plan.network.SiteName;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.yaml.PlainText;

/**
 * Valid answers with a matching inventory, using boundary values.
 *
 * @param answers the chosen option for each question
 * @param inventory the inventory in the API's format, as mutable maps and lists
 */
record ValidRequest(Map<String, String> answers, Map<String, Object> inventory) {

	private static final RuleBook BOOK = RuleBook.bundled();

	/**
	 * Answer sets that cover every size and every pair of options that produces a design.
	 */
	private static final List<Map<String, String>> ANSWERS = Stream
		.concat(Pairwise.of(BOOK.questionnaire()).stream(), Arrays.stream(Persona.values()).map(Persona::answers))
		.filter((answers) -> advice(answers).design() != null)
		.filter((answers) -> Shape.of(advice(answers)).platform().installed() && !"two".equals(answers.get("hosts")))
		.toList();

	/** Names that a parser of the generated files could misread. */
	private static final List<String> AMBIGUOUS = List.of("null", "true", "yes", "no", "on", "off", "y", "n", "nan",
			"inf", "e1", "x--y", "root", "select", "all", "main", "server", "interface", "default", "localhost",
			"hosts", "children", "vars", "No", "NULL", "x-", "a.b", "a_b", "xn--p1ai");

	private static final String LOWER = "abcdefghijklmnopqrstuvwxyz";

	private static final String DIGITS = "0123456789";

	static ValidRequest of(RandomGenerator random) {
		Map<String, String> answers = ANSWERS.get(random.nextInt(ANSWERS.size()));
		Map<String, Object> inventory = new Writer(random).inventory(Shape.of(advice(answers)));
		Map<String, Object> plain = withoutRoleSubnets(inventory);
		boolean refusesSubnets = Recommendations.ADVISOR.evaluate(answers, plain).plan().haproxy() != null;
		return new ValidRequest(new LinkedHashMap<>(answers), refusesSubnets ? plain : inventory);
	}

	private static Map<String, Object> withoutRoleSubnets(Map<String, Object> inventory) {
		Map<String, Object> plain = new LinkedHashMap<>(inventory);
		plain.put("databaseRoles",
				((List<?>) inventory.get("databaseRoles")).stream()
					.map((role) -> role.toString().replaceAll(" [0-9.]+/[0-9]+", ""))
					.collect(Collectors.toCollection(ArrayList::new)));
		return plain;
	}

	private static Advice advice(Map<String, String> answers) {
		return BOOK.advise(Answers.of(BOOK.questionnaire(), answers));
	}

	/** Returns the plan for these answers and this inventory. */
	ClusterPlan plan() {
		Advice advice = advice(this.answers);
		return Components.plan(advice, Inventory.parse(Shape.of(advice), this.inventory));
	}

	/** Returns the request in the API's format. */
	Map<String, Object> body() {
		return new LinkedHashMap<>(Map.of("answers", this.answers, "inventory", this.inventory));
	}

	/** Picks unusual values from each range. */
	private static final class Writer {

		private final RandomGenerator random;

		/** Each application or role subnet has a unique number. */
		private int networks;

		Writer(RandomGenerator random) {
			this.random = random;
		}

		Map<String, Object> inventory(Shape shape) {
			Inventory example = Inventory.example(shape);
			Map<String, Object> inventory = new LinkedHashMap<>();
			inventory.put("cluster",
					name(ClusterName::new, LOWER + LOWER.toUpperCase(Locale.ROOT) + DIGITS + "._-", 40));
			int prefix = 20 + this.random.nextInt(9);
			long subnet = 10L << 24 | this.random.nextLong(1 << 24) >> (32 - prefix) << (32 - prefix);
			List<String> addresses = addresses(subnet, prefix, example.hosts().size() + 1);
			inventory.put("vip", addresses.get(0) + "/" + prefix);
			inventory.put("interface", interfaceName());
			inventory.put("virtualRouterId", number(255));
			List<String> applications = networks(1);
			if (this.random.nextBoolean()) {
				applications.add(this.random.nextBoolean() ? text(subnet) + "/" + prefix : addresses.get(1) + "/32");
			}
			inventory.put("applicationCidrs", applications);
			inventory.put("database", sqlName(63));
			inventory.put("applicationUser", sqlName(63));
			inventory.put("databaseRoles",
					roles((String) inventory.get("database"), (String) inventory.get("applicationUser")));
			inventory.put("hosts", hosts(example, addresses.subList(1, addresses.size())));
			inventory.put("databaseMemoryGb", number(4096));
			inventory.put("databaseCores", number(512));
			inventory.put("walDiskGb", number(65536));
			inventory.put("databaseLinkMbit", number(400_000));
			if (shape.entry().balanced()) {
				inventory.put("probeIntervalSeconds", number(300));
				inventory.put("probeThreshold", number(10));
				inventory.put("balancerCidrs", networks(0));
			}
			if (shape.addOns().monitoring()) {
				inventory.put("monitoringCidrs", networks(1));
			}
			if (shape.addOns().backedUp()) {
				inventory.putAll(Map.of("backupTime", "%02d:30".formatted(number(23)), "backupRetentionDays",
						number(3650), "backupLinkMbit", number(400_000)));
				inventory.putAll(shape.addOns().s3()
						? Map.of("s3Endpoint", "s3.example.net:" + (443 + number(65_000)), "s3Bucket", "null",
								"s3Region", "no")
						: shape.backupsOnWitness() ? Map.of()
								: Map.of("backupHostName", "vault", "backupHostAddress", "198.51.100." + number(254)));
			}
			inventory.put("names", names());
			return inventory;
		}

		private List<Map<String, Object>> hosts(Inventory example, List<String> addresses) {
			Set<String> slots = new HashSet<>();
			Set<String> names = different(example.hosts().size(),
					() -> accepted((text) -> slots.add(text.replaceAll("[.-]", "_")) ? text : null,
							() -> name(HostName::new, LOWER + DIGITS + "._-", 63)));
			List<String> sites = List.copyOf(different(3,
					() -> name(SiteName::new, LOWER + LOWER.toUpperCase(Locale.ROOT) + DIGITS + "._-", 30)));
			Map<Object, String> renamed = new HashMap<>();
			List<Map<String, Object>> hosts = new ArrayList<>();
			for (String name : names) {
				Map<String, Object> host = new LinkedHashMap<>();
				host.put("name", name);
				host.put("address", addresses.get(hosts.size()));
				if (this.random.nextInt(4) == 0) {
					host.put("interface", interfaceName());
				}
				if (this.random.nextInt(4) == 0) {
					host.put("sshAddress", "admin" + hosts.size() + (this.random.nextBoolean() ? ".example.org" : ""));
				}
				SiteName site = example.hosts().get(hosts.size()).site();
				if (site != null) {
					host.put("site", renamed.computeIfAbsent(site, (key) -> sites.get(renamed.size())));
				}
				hosts.add(host);
			}
			return hosts;
		}

		/** Every database has an owner and exists before other roles get access. */
		private List<String> roles(String database, String applicationUser) {
			List<String> databases = new ArrayList<>(List.of(database));
			List<String> roles = new ArrayList<>();
			Set<String> taken = new LinkedHashSet<>(Set.of(applicationUser.toLowerCase(Locale.ROOT)));
			for (int more = this.random.nextInt(4); more > 0; more--) {
				String name = accepted((text) -> taken.contains(text.toLowerCase(Locale.ROOT)) ? null : text,
						() -> sqlName(63));
				taken.add(name.toLowerCase(Locale.ROOT));
				List<String> words = new ArrayList<>(List.of(name));
				databases.stream()
					.filter((known) -> this.random.nextBoolean() && isEntered(known))
					.map((known) -> known + (this.random.nextBoolean() ? "=write" : ""))
					.forEach(words::add);
				if (words.size() == 1) {
					databases.add(accepted((text) -> databases.contains(text) ? null : text, () -> sqlName(63)));
					words.add(databases.getLast() + "=owner");
				}
				words.addAll(networks(0));
				roles.add(String.join(" ", words));
			}
			return roles;
		}

		private static boolean isEntered(String database) {
			try {
				new Grant(new SqlName(database), Right.READ);
				return true;
			}
			catch (IllegalArgumentException ex) {
				return false;
			}
		}

		private List<String> names() {
			return new ArrayList<>(
					different(this.random.nextInt(3), () -> name(DomainName::new, LOWER + DIGITS + "-", 60)
							+ (this.random.nextBoolean() ? ".example.org" : "")));
		}

		private String sqlName(int longest) {
			return name(SqlName::new, LOWER + LOWER.toUpperCase(Locale.ROOT) + DIGITS + "_-", longest);
		}

		private String interfaceName() {
			return name(InterfaceName::new, LOWER + LOWER.toUpperCase(Locale.ROOT) + DIGITS + "._-", 15);
		}

		private String name(Function<String, ?> type, String letters, int longest) {
			return accepted((text) -> PlainText.of(text).equals(text) ? type.apply(text).toString() : null, () -> {
				if (this.random.nextInt(3) == 0) {
					return AMBIGUOUS.get(this.random.nextInt(AMBIGUOUS.size()));
				}
				int length = (this.random.nextInt(4) == 0) ? longest : 1 + this.random.nextInt(Math.min(12, longest));
				StringBuilder text = new StringBuilder();
				for (int place = 0; place < length; place++) {
					text.append(letters.charAt(this.random.nextInt(letters.length())));
				}
				return text.toString();
			});
		}

		/** Returns the first candidate that passes the check. */
		private static String accepted(Function<String, String> check, Supplier<String> candidates) {
			for (int attempt = 0; attempt < 1000; attempt++) {
				try {
					String text = check.apply(candidates.get());
					if (text != null) {
						return text;
					}
				}
				catch (IllegalArgumentException ex) {
					// Try the next candidate.
				}
			}
			throw new IllegalStateException("All 1000 candidate names were rejected");
		}

		private static Set<String> different(int count, Supplier<String> names) {
			Set<String> all = new LinkedHashSet<>();
			for (int attempt = 0; all.size() < count && attempt < 1000; attempt++) {
				all.add(names.get());
			}
			return all;
		}

		private int number(int most) {
			return switch (this.random.nextInt(4)) {
				case 0 -> 1;
				case 1 -> most;
				default -> 1 + this.random.nextInt(1 + this.random.nextInt(most));
			};
		}

		private List<String> addresses(long subnet, int prefix, int count) {
			return new ArrayList<>(
					different(count, () -> text(subnet + 1 + this.random.nextInt((1 << (32 - prefix)) - 2))));
		}

		/** Generates non-overlapping subnets. */
		private List<String> networks(int fewest) {
			List<String> all = new ArrayList<>();
			for (int more = fewest + this.random.nextInt(3); more > 0; more--) {
				int prefix = 16 + this.random.nextInt(17);
				long start = 172L << 24 | 16 + this.networks++ << 16 | this.random.nextInt(1 << 16);
				all.add(text(start >> (32 - prefix) << (32 - prefix)) + "/" + prefix);
			}
			return all;
		}

		private static String text(long address) {
			return "%d.%d.%d.%d".formatted(address >> 24, address >> 16 & 0xff, address >> 8 & 0xff, address & 0xff);
		}

	}

}
