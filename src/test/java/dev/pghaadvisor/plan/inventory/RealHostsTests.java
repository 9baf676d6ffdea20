package dev.pghaadvisor.plan.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.rules.Design;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/** Checks that example values are never applied to real hosts. */
class RealHostsTests {

	private static final Shape SIMPLE = shape(Design.SIMPLE, Footprint.SIMPLE_3, ClientAccess.KEEPALIVED);

	private static final Shape FULL = shape(Design.FULL, Footprint.FULL_8, ClientAccess.KEEPALIVED);

	private static final Shape DRIVERS = shape(Design.SIMPLE, Footprint.SIMPLE_3, ClientAccess.MULTI_HOST);

	@Test
	void applicationsConnectFromTheHostsSubnetByDefault() {
		assertThat(applications(SIMPLE,
				Map.of("vip", "10.8.0.10/23", "hosts", hosts("10.8.0.11", "10.8.1.12", "10.8.0.13"))))
			.containsExactly("10.8.0.0/23");
	}

	@Test
	void defaultsToAllHostSubnetsIfThereAreSeveral() {
		assertThat(applications(DRIVERS, Map.of("hosts", hosts("10.8.0.11", "10.8.1.11", "10.8.1.12"))))
			.containsExactly("10.8.0.0/24", "10.8.1.0/24");
		assertThat(applications(FULL,
				Map.of("vip", "10.8.0.10/25", "hosts", hosts("10.9.0.1", "10.9.0.2", "10.9.0.3", "10.8.7.1", "10.8.7.2",
						"10.8.7.3", "10.8.0.1", "10.8.0.2"))))
			.containsExactly("10.9.0.0/24", "10.8.7.0/24", "10.8.0.0/25");
	}

	@Test
	void treatsTheExampleSubnetAsUnset() {
		assertThat(applications(DRIVERS, Map.of("applicationCidrs", List.of("192.0.2.0/24"), "hosts",
				hosts("10.8.0.11", "10.8.0.12", "10.8.0.13"))))
			.containsExactly("10.8.0.0/24");
	}

	@Test
	void keepsExplicitSubnets() {
		assertThat(applications(DRIVERS, Map.of("applicationCidrs", List.of("10.9.0.0/16"), "hosts",
				hosts("10.8.0.11", "10.8.0.12", "10.8.0.13"))))
			.containsExactly("10.9.0.0/16");
	}

	@Test
	void reportsAHostWithoutARealAddress() {
		for (Shape shape : List.of(DRIVERS, SIMPLE)) {
			assertThat(errors(shape,
					Map.of("vip", "10.8.0.10/24", "hosts",
							List.of(Map.of("address", "10.8.0.11"), Map.of("name", "b"),
									Map.of("address", "10.8.0.13")))))
				.extracting(InputError::field, InputError::message, InputError::valid)
				.containsExactly(tuple("hosts[1].address", "192.0.2.12 is an example address",
						List.of("this host's own address")));
		}
	}

	@Test
	void reportsAMissingVipOnlyOnce() {
		List<Map<String, String>> hosts = hosts("10.8.0.11", "10.8.0.12", "10.8.0.13");
		for (Map<String, ?> inventory : List.of(Map.of("hosts", hosts),
				Map.of("hosts", hosts, "vip", "192.0.2.100/24"))) {
			assertThat(InventoryFixtures.english(errors(SIMPLE, inventory))).containsExactly(new InputError("vip",
					"192.0.2.100/24 is an example address", List.of("an unused address in 10.8.0.0/24")));
		}
	}

	@Test
	void theVipHintShowsTheSubnetOfTheVipHosts() {
		assertThat(errors(FULL,
				Map.of("hosts",
						hosts("10.9.0.1", "10.9.0.2", "10.9.0.3", "10.9.0.4", "10.9.0.5", "10.9.0.6", "10.8.1.1/22",
								"10.8.2.2/22"))))
			.extracting(InputError::field, InputError::valid)
			.containsExactly(tuple("vip", List.of("an unused address in 10.8.0.0/22")));
	}

	@Test
	void invalidHostsCauseNoFurtherErrors() {
		for (Object hosts : List.of("10.8.0.11, 10.8.0.12, 10.8.0.13", Map.of("name", "pg1"), 3)) {
			assertThat(errors(SIMPLE, Map.of("vip", "10.8.0.10/24", "hosts", hosts))).as(hosts.toString())
				.extracting(InputError::field)
				.containsExactly("hosts");
		}
		assertThat(
				errors(SIMPLE, Map.of("vip", "10.8.0.10/24", "hosts", List.of("10.8.0.11", "10.8.0.12", "10.8.0.13"))))
			.extracting(InputError::field)
			.containsExactly("hosts[0]", "hosts[1]", "hosts[2]");
		assertThat(errors(SIMPLE,
				Map.of("vip", "10.8.0.10/24", "hosts",
						List.of(Map.of("address", "10.8.0.11"), "10.8.0.12", Map.of("address", "10.8.0.13")))))
			.extracting(InputError::field)
			.containsExactly("hosts[1]");
	}

	@Test
	void dropsTheExampleVipIfNoVipIsUsed() {
		Inventory inventory = Inventory.parse(DRIVERS, Map.of("hosts", hosts("10.8.0.11", "10.8.0.12", "10.8.0.13")));
		assertThat(inventory.toMap()).doesNotContainKey("vip");
		assertThat(Inventory.parse(DRIVERS, inventory.toMap())).isEqualTo(inventory);
		assertThat(Inventory.example(DRIVERS).toMap()).containsKey("vip");
	}

	private static Shape shape(Design design, Footprint footprint, ClientAccess entry) {
		return new Shape(design, footprint, entry, Platform.DEBIAN_13);
	}

	private static List<Map<String, String>> hosts(String... addresses) {
		List<Map<String, String>> hosts = new ArrayList<>();
		for (String address : addresses) {
			hosts.add(Map.of("name", "db" + hosts.size(), "address", address));
		}
		return hosts;
	}

	private static List<String> applications(Shape shape, Map<String, ?> inventory) {
		return Inventory.parse(shape, inventory).applicationCidrs().stream().map(Cidr::toString).toList();
	}

	private static List<InputError> errors(Shape shape, Map<String, ?> inventory) {
		List<InputError> errors = new ArrayList<>();
		assertThatExceptionOfType(InvalidInventoryException.class).isThrownBy(() -> Inventory.parse(shape, inventory))
			.satisfies((ex) -> errors.addAll(ex.errors()));
		return errors;
	}

	@Test
	void aVirtualIpWithoutAPrefixIsCheckedAsSlash24() {
		assertThat(errors(SIMPLE, Map.of("vip", "10.8.0.10", "hosts", hosts("10.8.0.11", "10.8.1.12", "10.8.2.13"))))
			.extracting(InputError::field)
			.containsExactly("hosts[1].address", "hosts[2].address");
		assertThat(errors(SIMPLE, Map.of("vip", "10.8.0.10", "hosts", hosts("10.8.7.11", "10.8.7.12", "10.8.7.13"))))
			.extracting(InputError::field)
			.containsExactly("vip");
	}

	@Test
	void reportsBothAHostAndAVipInTheWrongSubnet() {
		assertThat(errors(SIMPLE, Map.of("vip", "10.9.0.10/24", "hosts", hosts("10.8.1.11", "10.8.0.12", "10.8.0.13"))))
			.extracting(InputError::field, InputError::valid)
			.contains(tuple("hosts[0].address", List.of("an address in 10.8.0.0/24")))
			.hasSize(2);
	}

}
