package dev.pghaadvisor.plan.inventory;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.network.InterfaceName;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.rules.Design;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static dev.pghaadvisor.plan.inventory.InventoryFixtures.FULL;
import static dev.pghaadvisor.plan.inventory.InventoryFixtures.SIMPLE;
import static dev.pghaadvisor.plan.inventory.InventoryFixtures.english;
import static dev.pghaadvisor.plan.inventory.InventoryFixtures.errors;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

/** Tests for {@link Inventory} and how it is parsed. */
class InventoryTests {

	@ParameterizedTest
	@EnumSource(Design.class)
	void theExampleSurvivesARoundTrip(Design design) {
		Shape shape = (design == Design.FULL) ? FULL : SIMPLE;
		Inventory example = Inventory.example(shape);
		assertThat(Inventory.parse(shape, example.toMap())).isEqualTo(example);
		assertThat(Inventory.parse(shape, Map.of())).isEqualTo(example);
	}

	@Test
	void theExampleListsTheDesignsHostsInOrder() {
		assertThat(Inventory.example(SIMPLE).hosts()).map((host) -> host.name() + " " + host.address())
			.containsExactly("pg1 192.0.2.11", "pg2 192.0.2.12", "pg3 192.0.2.13");
		assertThat(Inventory.example(FULL).hosts()).map((host) -> host.name() + " " + host.address())
			.containsExactly("pg1 192.0.2.11", "pg2 192.0.2.12", "pg3 192.0.2.13", "etcd1 192.0.2.21",
					"etcd2 192.0.2.22", "etcd3 192.0.2.23", "lb1 192.0.2.31", "lb2 192.0.2.32");
	}

	@Test
	void derivesTheRouterIdFromTheVip() {
		assertThat(Inventory.example(SIMPLE).virtualRouterId()).isEqualTo(100);
		assertThat(Inventory.parse(SIMPLE, Map.of("vip", "192.0.2.77/24")).virtualRouterId()).isEqualTo(77);
		assertThat(Inventory.parse(SIMPLE, Map.of("vip", "192.0.2.77/24", "virtualRouterId", 7)).virtualRouterId())
			.isEqualTo(7);
	}

	@Test
	void neverDefaultsToTheCommonRouterId51() {
		assertThat(Inventory.parse(SIMPLE, Map.of("vip", "192.0.2.51/24")).virtualRouterId()).isEqualTo(52);
	}

	@Test
	void reportsAllErrorsTogetherWithTheirFields() {
		List<InputError> errors = errors(SIMPLE,
				Map.of("cluster", "main/2", "vip", "2001:db8::1/64", "interface", "far-too-long-a-name", "database",
						"select", "databaseCores", 0, "applicationCidrs", List.of("192.0.2.0/24", "0.0.0.0/0"), "hosts",
						List.of(Map.of("name", "pg1\n  bind *:1"), Map.of(), Map.of("address", "192.0.2.999"))));
		assertThat(errors).extracting(InputError::field)
			.containsExactlyInAnyOrder("cluster", "vip", "interface", "database", "databaseCores",
					"applicationCidrs[1]", "hosts[0].name", "hosts[2].address");
		assertThat(errors).allSatisfy((error) -> {
			assertThat(error.valid()).isNotEmpty();
			assertThat(error.message()).isNotBlank().matches("[ -~]+");
		});
	}

	@Test
	void rejectsANumberInATextField() {
		assertThat(english(errors(SIMPLE, Map.of("cluster", 5)))).containsExactly(new InputError("cluster",
				"The value must be text, not the number \"5\"", List.of(ClusterName.VALID.english())));
	}

	@Test
	void rejectsNonNumericText() {
		assertThat(english(errors(SIMPLE, Map.of("walDiskGb", "much")))).containsExactly(new InputError("walDiskGb",
				"\"much\" is not a number", List.of("a whole number from 1 to 65536, in GB")));
	}

	@Test
	void rejectsNullInTextAndNumberFields() {
		Map<String, Object> json = new HashMap<>();
		json.put("cluster", null);
		json.put("databaseCores", null);
		json.put("hosts", Arrays.asList(null, Map.of(), Map.of()));
		assertThat(errors(SIMPLE, json)).extracting(InputError::field)
			.containsExactlyInAnyOrder("cluster", "databaseCores", "hosts[0]");
	}

	@Test
	void requiresWholeNumbersWithinRange() {
		for (Number number : List.of(0, -1, 513, 1.5, Double.NaN, Double.POSITIVE_INFINITY, BigInteger.TEN.pow(400),
				4_294_967_297L)) {
			assertThat(errors(SIMPLE, Map.of("databaseCores", number))).as(number.toString())
				.extracting(InputError::field)
				.containsExactly("databaseCores");
		}
		assertThat(Inventory.parse(SIMPLE, Map.of("databaseCores", 512L)).databaseCores()).isEqualTo(512);
		assertThat(Inventory.parse(SIMPLE, Map.of("databaseCores", 2.0)).databaseCores()).isEqualTo(2);
	}

	@Test
	void theConstructorAlsoRejectsOutOfRangeNumbers() {
		Map<InventoryField<?>, Object> values = new HashMap<>(Inventory.example(SIMPLE).values());
		values.put(InventoryFields.VIRTUAL_ROUTER_ID, 256);
		assertThatIllegalArgumentException().isThrownBy(() -> new Inventory(values))
			.withMessage("virtualRouterId can't be 256");
	}

	@Test
	void bandwidthDefaultsToOneGigabit() {
		Map<String, Object> earlier = new HashMap<>(Inventory.example(SIMPLE).toMap());
		earlier.remove("databaseLinkMbit");
		assertThat(Inventory.parse(SIMPLE, earlier).databaseLinkMbit()).isEqualTo(1000);
	}

	@Test
	void reportsInvalidBandwidthAsAFieldError() {
		for (Object given : List.of(0, -1, 400_001, 0.5, "fast", List.of(1000), true)) {
			assertThat(errors(SIMPLE, Map.of("databaseLinkMbit", given))).as(given.toString())
				.extracting(InputError::field, InputError::valid)
				.containsExactly(tuple("databaseLinkMbit", List.of("a whole number from 1 to 400000, in Mbit/s")));
		}
		assertThat(Inventory.parse(SIMPLE, Map.of("databaseLinkMbit", 400_000)).toMap())
			.containsEntry("databaseLinkMbit", 400_000);
	}

	@Test
	void probeSettingsApplyOnlyWithALoadBalancer() {
		Shape balanced = new Shape(Design.SIMPLE, Footprint.SIMPLE_3, ClientAccess.CLOUD_LB, Platform.DEBIAN_13);
		Map<String, Integer> given = Map.of("probeIntervalSeconds", 10, "probeThreshold", 3);
		assertThat(Inventory.parse(balanced, given).probes()).isEqualTo(new Probes(10, 3, List.of()));
		assertThat(Inventory.parse(balanced, given).toMap()).containsAllEntriesOf(given);
		assertThat(Inventory.parse(balanced, Map.of()).probes()).isEqualTo(Probes.USUAL);
		assertThat(Inventory.parse(SIMPLE, given).probes()).isNull();
		assertThat(errors(balanced, Map.of("probeThreshold", 11))).extracting(InputError::field)
			.containsExactly("probeThreshold");
	}

	@Test
	void readsLoadBalancerSubnetsWhenALoadBalancerIsUsed() {
		Shape balanced = new Shape(Design.SIMPLE, Footprint.SIMPLE_3, ClientAccess.CLOUD_LB, Platform.DEBIAN_13);
		Map<String, ?> given = Map.of("balancerCidrs", List.of("198.51.100.0/28", "198.51.100.16/28"));
		assertThat(Inventory.parse(balanced, given).toMap()).containsAllEntriesOf(given);
		assertThat(Inventory.parse(balanced, given).withExampleAddresses(balanced))
			.isEqualTo(Inventory.example(balanced));
		assertThat(Inventory.parse(balanced, Map.of("balancerCidrs", List.of())).toMap())
			.doesNotContainKey("balancerCidrs");
		assertThat(Inventory.parse(SIMPLE, given)).isEqualTo(Inventory.example(SIMPLE));
	}

	@Test
	void reportsInvalidLoadBalancerSubnetsByPosition() {
		Shape balanced = new Shape(Design.SIMPLE, Footprint.SIMPLE_3, ClientAccess.CLOUD_LB, Platform.DEBIAN_13);
		assertThat(errors(balanced, Map.of("balancerCidrs", List.of("198.51.100.0/28", "0.0.0.0/0", "fd00::/8", 7))))
			.extracting(InputError::field)
			.containsExactly("balancerCidrs[1]", "balancerCidrs[2]", "balancerCidrs[3]");

		assertThat(errors(balanced, Map.of("balancerCidrs", 198))).singleElement()
			.satisfies((error) -> assertThat(error.message())
				.isEqualTo("The load balancer subnets must be a list with a length of 0 to 64"));
	}

	@Test
	void suggestsTheClosestMatchForAnUnknownField() {
		assertThat(errors(SIMPLE, Map.of("Databse", "app"))).singleElement().satisfies((error) -> {
			assertThat(error.field()).isEqualTo("Databse");
			assertThat(error.message()).isEqualTo("There is no field \"Databse\". The closest match is database");
			assertThat(error.valid()).contains("database", "hosts");
		});
		assertThat(errors(SIMPLE, Map.of("hosts", List.of(Map.of("adress", "192.0.2.11"), Map.of(), Map.of()))))
			.singleElement()
			.satisfies((error) -> {
				assertThat(error.field()).isEqualTo("hosts[0].adress");
				assertThat(error.message()).endsWith("The closest match is address");
			});
	}

	@Test
	void neverEchoesAnUnknownFieldVerbatim() {
		assertThat(errors(SIMPLE, Map.of("\u202e<b>\n" + "x".repeat(10_000), 1))).singleElement().satisfies((error) -> {
			assertThat(error.field()).matches("[ -~]+").hasSizeLessThan(100);
			assertThat(error.message()).matches("[ -~]+").hasSizeLessThan(200);
		});
	}

	@Test
	void mergesNestedSubnetsAndReadsAnAddressAsOneHost() {
		assertThat(Inventory
			.parse(SIMPLE, Map.of("applicationCidrs", List.of("192.0.2.64/26", "198.51.100.7", "192.0.2.0/24")))
			.applicationCidrs()).map(Object::toString).containsExactly("198.51.100.7/32", "192.0.2.0/24");
	}

	@Test
	void requiresOneToSixtyFourSubnets() {
		for (Object given : List.of(List.of(), Collections.nCopies(65, "192.0.2.0/24"), Map.of(), 24)) {
			assertThat(errors(SIMPLE, Map.of("applicationCidrs", given))).extracting(InputError::field)
				.containsExactly("applicationCidrs");
		}
	}

	@Test
	void suggestsTheClosestValidName() {
		assertThat(errors(SIMPLE,
				Map.of("cluster", "B\u00fcro Stra\u00dfe 2", "database", "my app", "applicationUser", "user",
						"interface", "eth0:1", "hosts", List.of(Map.of("name", "pg node (1)"), Map.of(), Map.of()))))
			.extracting(InputError::field, InputError::valid)
			.containsExactlyInAnyOrder(tuple("cluster", List.of("Buro-Strasse-2")),
					tuple("interface", List.of(InterfaceName.VALID.english())), tuple("database", List.of("my_app")),
					tuple("applicationUser", List.of(SqlName.VALID.english())),
					tuple("hosts[0].name", List.of("pg-node-1")));
	}

	@Test
	void acceptsTypicalDatabaseAndRoleNames() {
		Inventory inventory = Inventory.parse(SIMPLE, Map.of("database", "my-app", "applicationUser", "MyApp"));
		assertThat(inventory.database().value()).isEqualTo("my-app");
		assertThat(inventory.applicationUser().value()).isEqualTo("MyApp");
		for (String name : List.of("my app", "-app", "a\"b", "a'b", "a;b", "a$b", "Replication", "PG_app", "1app")) {
			assertThat(errors(SIMPLE, Map.of("database", name))).as(name)
				.extracting(InputError::field)
				.containsExactly("database");
		}
	}

	@Test
	void sharingWithExampleAddressesKeepsOnlySizes() {
		Inventory own = Inventory.parse(SIMPLE,
				Map.of("cluster", "secret", "vip", "198.51.100.9/24", "database", "secret", "applicationUser", "secret",
						"applicationCidrs", List.of("198.51.100.0/24"), "interface", "ens9", "databaseCores", 7,
						"databaseLinkMbit", 2500, "hosts",
						List.of(Map.of("name", "secret1", "address", "198.51.100.1"),
								Map.of("name", "secret2", "address", "198.51.100.2"),
								Map.of("name", "secret3", "address", "198.51.100.3"))));
		Inventory shared = own.withExampleAddresses(SIMPLE);
		assertThat(shared.toMap().toString()).doesNotContain("secret", "198.51.100", "ens9");
		assertThat(shared.databaseCores()).isEqualTo(7);
		assertThat(shared.databaseLinkMbit()).isEqualTo(2500);
	}

}
