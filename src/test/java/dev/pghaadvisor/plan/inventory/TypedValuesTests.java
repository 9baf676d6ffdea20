package dev.pghaadvisor.plan.inventory;

import java.util.Arrays;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.plan.inventory.InventoryFixtures.errors;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests parsing of values that users type or paste from command output. */
class TypedValuesTests {

	private static final Shape SIMPLE = new Shape(Design.SIMPLE, Footprint.SIMPLE_3, ClientAccess.KEEPALIVED,
			Platform.DEBIAN_13);

	private static final Shape DRIVERS = new Shape(Design.SIMPLE, Footprint.SIMPLE_3, ClientAccess.MULTI_HOST,
			Platform.DEBIAN_13);

	@ParameterizedTest
	@ValueSource(strings = { "pg7", " pg7 ", "pg7\u00a0", "\ufeffpg7", "\u202apg7\u202c", "pg\u200b7", "PG7", "pg7.",
			"pg7,", "pg7;", "pg7:", "\"pg7\"", "\u201epg7\u201c", "'pg7',", "\tpg7\r\n" })
	void stripsSurroundingSpacesQuotesAndPunctuation(String typed) {
		assertThat(read("hosts", List.of(Map.of("name", typed), Map.of(), Map.of())).hosts().get(0).name())
			.hasToString("pg7");
	}

	@ParameterizedTest
	@ValueSource(strings = { "ens18", "ens18@if3", "ens18:", "2: ens18: ", "2: ens18@if3:", "ENS18", "Ens18" })
	void acceptsInterfaceNamesPastedFromCommandOutput(String typed) {
		assertThat(read("interface", typed).networkInterface()).hasToString("ens18");
		assertThat(read("hosts", List.of(Map.of("interface", typed), Map.of(), Map.of())).hosts()
			.get(0)
			.networkInterface()).hasToString("ens18");
	}

	@Test
	void stripsTheParentInterfaceAndPreservesCase() {
		assertThat(read("interface", "eth0.100@eth0").networkInterface()).hasToString("eth0.100");
		assertThat(read("interface", "enP2p1s0").networkInterface()).hasToString("enP2p1s0");
	}

	@ParameterizedTest
	@ValueSource(strings = { "192.0.2.77", "192.0.2.77/24", "192.0.2.77/32", "192.0.2.77 /24",
			"192.0.2.77/255.255.255.0", "192,0,2,77", "192.0.2.77\u00a0" })
	void hostAddressesCanHaveAPrefixLength(String typed) {
		assertThat(read("hosts", List.of(Map.of("address", typed), Map.of(), Map.of())).hosts().get(0).address())
			.hasToString("192.0.2.77");
	}

	@Test
	void derivesTheSubnetFromTheHostPrefixLength() {
		Map<String, ?> hosts = Map.of("hosts", hosts("10.8.0.11/22", "10.8.1.12/22", "10.8.2.13/22"));
		assertThat(Inventory.parse(DRIVERS, hosts).applicationCidrs()).containsExactly(Cidr.parse("10.8.0.0/22"));
		assertThat(Inventory.parse(SIMPLE, Map.of("vip", "10.8.3.10", "hosts", hosts.get("hosts"))).vip())
			.hasToString("10.8.3.10/22");
	}

	@ParameterizedTest
	@ValueSource(strings = { "10.8.0.0/22", "10.8.0.11/33", "10.8.0.11/255.0.255.0", "10.8.0.11/22/22" })
	void rejectsAnInvalidHostPrefix(String address) {
		assertThat(errors(DRIVERS, Map.of("hosts", hosts(address, "10.8.1.12", "10.8.2.13"))))
			.extracting(InputError::field)
			.containsExactly("hosts[0].address");
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "198.51.100.11", "198.51.100.11/24", "2001:db8::11/64", "pg1.admin.example.org", "Bastion_1" })
	void acceptsAnyAddressOrHostNameForSsh(String typed) {
		Inventory inventory = read("hosts", List.of(Map.of("sshAddress", typed), Map.of("sshAddress", ""), Map.of()));
		assertThat(inventory.hosts()).extracting((host) -> String.valueOf(host.sshAddress()))
			.containsExactly(typed.replaceFirst("/.*", ""), "null", "null");
		assertThat(Inventory.parse(SIMPLE, inventory.toMap())).isEqualTo(inventory);
	}

	@ParameterizedTest
	@ValueSource(strings = { "root@198.51.100.11", "198.51.100.11:2222", "198.51.100.300", "-oProxyCommand=x", "a b",
			"192.0.2.12", "192.0.2.13" })
	void rejectsSshAddressesThatAreInvalidOrBelongToAnotherHost(String typed) {
		assertThat(errors(SIMPLE, Map.of("hosts", List.of(Map.of("sshAddress", typed), Map.of(), Map.of()))))
			.extracting(InputError::field)
			.containsExactly("hosts[0].sshAddress");
	}

	@ParameterizedTest
	@ValueSource(strings = { "10.8.0.0/24 10.9.0.0/16", "10.8.0.0/24,10.9.0.0/16", "10.8.0.0/24;\n10.9.0.0/16;",
			"10.8.0.0/24\u00a010.9.0.0/255.255.0.0" })
	void acceptsSubnetsAsASingleString(String typed) {
		assertThat(read("applicationCidrs", typed).applicationCidrs()).containsExactly(Cidr.parse("10.8.0.0/24"),
				Cidr.parse("10.9.0.0/16"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "databaseMemoryGb | 16 | 16", "databaseMemoryGb | 16.0 | 16",
			"databaseMemoryGb | 16,0 | 16", "databaseMemoryGb | 32 GB | 32", "databaseMemoryGb | 32GiB | 32",
			"databaseMemoryGb | 32\u00a0gb | 32", "databaseMemoryGb | 64000 MB | 62",
			"databaseMemoryGb | 64 000 MB | 62", "databaseMemoryGb | 31Gi | 31", "databaseMemoryGb | 31.2G | 31",
			"databaseMemoryGb | 32768000 kB | 31", "walDiskGb | 1.5 TB | 1536", "walDiskGb | 447.1G | 447",
			"databaseCores | 8 vCPUs | 8", "databaseCores | 8 cores | 8", "databaseLinkMbit | 10G | 10000",
			"databaseLinkMbit | 10 Gbit/s | 10000", "databaseLinkMbit | 2.5 Gbps | 2500",
			"databaseLinkMbit | 10000Mb/s | 10000", "databaseLinkMbit | 25GbE | 25000", "virtualRouterId | 77. | 77" })
	void numbersCanHaveAUnit(String field, String typed, int expected) {
		assertThat(read(field, typed).toMap()).containsEntry(field, expected);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "databaseMemoryGb | 64.000 | could contain a decimal point or a thousands separator",
					"databaseMemoryGb | 64,000 MB | could contain a decimal point or a thousands separator",
					"databaseMemoryGb | 32 Gbit | has the wrong unit", "databaseMemoryGb | 512 MB | is out of range",
					"databaseMemoryGb | 2 x 16 GB | is not a number", "databaseMemoryGb | -8 | is not a number",
					"databaseMemoryGb | 64000 | is out of range", "databaseCores | 1.5 | is not a whole number",
					"databaseCores | 8 GHz | has the wrong unit",
					"databaseLinkMbit | 10 GB/s | could mean bits or bytes",
					"databaseLinkMbit | 10 MB | could mean bits or bytes" })
	void rejectsAnAmbiguousNumberWithAReason(String field, String typed, String reason) {
		assertThat(errors(SIMPLE, Map.of(field, typed))).singleElement().satisfies((error) -> {
			assertThat(error.field()).isEqualTo(field);
			assertThat(error.message()).isEqualTo("\"" + typed + "\" " + reason);
		});
	}

	@Test
	void acceptsRolesAsASingleStringWithSpacesAndUpperCase() {
		assertThat(read("databaseRoles", "billing billing = Owner;\r\n\r\nanalyst\u00a0app, billing=WRITE")
			.databaseRoles()).extracting(DatabaseRole::toString)
			.containsExactly("billing billing=owner", "analyst app=read billing=write");
	}

	private static List<Map<String, String>> hosts(String... addresses) {
		return Arrays.stream(addresses).map((address) -> Map.of("address", address)).toList();
	}

	private static Inventory read(String field, Object typed) {
		return Inventory.parse(SIMPLE, Map.of(field, typed));
	}

}
