package dev.pghaadvisor.plan.inventory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.ExampleAdvice;
import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.SiteName;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.rules.Design;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.plan.inventory.InventoryFixtures.FULL;
import static dev.pghaadvisor.plan.inventory.InventoryFixtures.SIMPLE;
import static dev.pghaadvisor.plan.inventory.InventoryFixtures.english;
import static dev.pghaadvisor.plan.inventory.InventoryFixtures.errors;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/** Tests the host names, addresses, sites and roles in an {@link Inventory}. */
class InventoryHostsTests {

	@Test
	void reportsTheExpectedNumberOfHosts() {
		assertThat(english(errors(SIMPLE, Map.of("hosts", List.of(Map.of()))))).containsExactly(new InputError("hosts",
				"Your answers require 3 hosts, not 1. A safe leader election needs at least three hosts. For fewer, change your answer on the number of hosts",
				List.of("3 hosts in the order pg1, pg2, pg3")));
		assertThat(errors(SIMPLE, Map.of("size", "simple-3", "hosts", List.of(Map.of(), Map.of(), Map.of(), Map.of()))))
			.extracting(InputError::message)
			.containsExactly(
					"The running cluster has 3 hosts, not 4. To add or remove hosts, give every host its roles. For a new cluster, omit the design, size and entry fields");
		assertThat(errors(FULL, Map.of("hosts", Collections.nCopies(10_000, "x")))).extracting(InputError::field)
			.contains("hosts")
			.hasSize(9);
	}

	@Test
	void namesAndAddressesMustBeUnique() {
		List<InputError> errors = errors(SIMPLE, Map.of("hosts", List.of(Map.of("name", "a", "address", "192.0.2.1"),
				Map.of("name", "a", "address", "192.0.2.2"), Map.of("name", "c", "address", "192.0.2.1"))));
		assertThat(errors).extracting(InputError::field, InputError::message)
			.containsExactly(tuple("hosts[1].name", "a is already used in hosts[0].name"),
					tuple("hosts[2].address", "192.0.2.1 is already used in hosts[0].address"));
	}

	@Test
	void virtualIpDiffersFromAllHostAddresses() {
		assertThat(english(errors(SIMPLE, Map.of("vip", "192.0.2.12/24")))).containsExactly(
				new InputError("vip", "192.0.2.12 is already used in hosts[1].address", List.of("an unused address")));
		assertThat(errors(FULL, Map.of("vip", "192.0.2.22/24"))).extracting(InputError::field).containsExactly("vip");
	}

	@Test
	void theVipMustBeInTheSameSubnetAsItsHosts() {
		assertThat(errors(SIMPLE, Map.of("vip", "198.51.100.1/24"))).singleElement().satisfies((error) -> {
			assertThat(error.field()).isEqualTo("vip");
			assertThat(error.message()).contains("outside the subnet");
		});
	}

	@Test
	void reportsAVipHostOutsideTheSubnet() {
		assertThat(errors(SIMPLE,
				Map.of("vip", "192.0.2.9/24", "hosts",
						List.of(Map.of("address", "192.0.2.1"), Map.of("address", "198.51.100.2"),
								Map.of("address", "192.0.2.3")))))
			.extracting(InputError::field)
			.containsExactly("hosts[1].address");
	}

	@Test
	void hostsThatNeverHaveTheVipCanUseAnotherSubnet() {
		List<Map<String, ?>> hosts = new ArrayList<>();
		for (int index = 0; index < 8; index++) {
			hosts.add(Map.of("address", ((index < 6) ? "198.51.100." : "192.0.2.") + (index + 1)));
		}
		assertThat(Inventory.parse(FULL, Map.of("vip", "192.0.2.9/24", "hosts", hosts)).hosts().get(0).address())
			.hasToString("198.51.100.1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "192.0.2.0", "192.0.2.255", "127.0.0.1", "0.0.0.0", "224.0.0.1", "255.255.255.255" })
	void rejectsUnusableHostAddresses(String address) {
		assertThat(errors(SIMPLE, Map.of("hosts", List.of(Map.of("address", address), Map.of(), Map.of()))))
			.extracting(InputError::field)
			.containsExactly("hosts[0].address");
	}

	@Test
	void aHostCanOverrideTheInterfaceName() {
		Inventory inventory = Inventory.parse(SIMPLE,
				Map.of("hosts", List.of(Map.of("interface", "ens3"), Map.of(), Map.of()), "interface", "eth1"));
		ClusterPlan plan = Components.plan(ExampleAdvice.of(Design.SIMPLE, Map.of(), Map.of()), inventory);
		assertThat(plan.hosts()).extracting((host) -> plan.networkInterface(host).value())
			.containsExactly("ens3", "eth1", "eth1");
		assertThat(Inventory.parse(SIMPLE, inventory.toMap())).isEqualTo(inventory);
		assertThat(errors(SIMPLE, Map.of("hosts", List.of(Map.of("interface", "lo"), Map.of(), Map.of()))))
			.extracting(InputError::field)
			.containsExactly("hosts[0].interface");
	}

	@Test
	void convertsHostNamesToLowerCase() {
		Inventory inventory = Inventory.parse(SIMPLE,
				Map.of("hosts", List.of(Map.of("name", "DB-North"), Map.of(), Map.of())));
		assertThat(inventory.hosts().get(0).name()).isEqualTo(new HostName("db-north"));
		assertThat(errors(SIMPLE, Map.of("hosts", List.of(Map.of("name", "PG2"), Map.of(), Map.of()))))
			.extracting(InputError::field)
			.containsExactly("hosts[1].name");
	}

	@Test
	void rejectsMembersWhoseReplicationSlotNamesCollide() {
		assertThat(errors(SIMPLE,
				Map.of("hosts", List.of(Map.of("name", "pg-1.a"), Map.of("name", "pg_1-a"), Map.of("name", "pg1a")))))
			.extracting(InputError::field, InputError::message)
			.containsExactly(tuple("hosts[1].name", "pg_1-a would share a replication slot with hosts[0].name"));
	}

	@Test
	void eachOfThreeSitesHasOneEtcdMemberAndOneDatabaseHost() {
		Shape spread = new Shape(Design.SIMPLE, Footprint.SIMPLE_3, ClientAccess.KEEPALIVED, Platform.DEBIAN_13,
				Placement.THREE_SITES);
		assertThat(Inventory.example(spread).hosts()).extracting(HostEntry::site)
			.containsExactly(new SiteName("site1"), new SiteName("site2"), new SiteName("site3"));
		assertThat(errors(spread,
				Map.of("hosts", List.of(Map.of("site", "north"), Map.of("site", "north"), Map.of("site", "south")))))
			.extracting(InputError::field)
			.containsExactly("hosts[1].site");
		assertThat(errors(spread, Map.of("hosts", List.of(Map.of("site", "no site"), Map.of(), Map.of()))))
			.extracting(InputError::field)
			.containsExactly("hosts[0].site");
	}

	@Test
	void dropsUnneededSites() {
		assertThat(Inventory.parse(SIMPLE, Map.of("hosts", List.of(Map.of("site", "north"), Map.of(), Map.of()))))
			.isEqualTo(Inventory.example(SIMPLE));
	}

	@Test
	void acceptsAnExportedInventoryWithHostRoles() {
		Inventory example = Inventory.example(SIMPLE);
		ClusterPlan plan = Components.plan(ExampleAdvice.of(Design.SIMPLE, Map.of(), Map.of()), example);
		assertThat(Inventory.parse(SIMPLE, plan.inventoryMap())).isEqualTo(example);

	}

}
