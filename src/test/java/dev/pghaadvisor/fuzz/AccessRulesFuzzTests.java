package dev.pghaadvisor.fuzz;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.inventory.DatabaseRole;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.shape.Role;
import org.junit.jupiter.api.Test;

import static dev.pghaadvisor.fuzz.RandomBundles.each;
import static dev.pghaadvisor.fuzz.RandomBundles.eachHost;
import static dev.pghaadvisor.fuzz.RandomBundles.yaml;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that the generated access and firewall rules match the entered roles and
 * subnets.
 */
class AccessRulesFuzzTests {

	@Test
	void everyRoleCanConnectOnlyToItsDatabases() {
		eachHost(Role.POSTGRESQL, (host, plan, bundle) -> {
			Map<String, Map<String, List<String>>> config = yaml(bundle,
					"hosts/" + host.name() + "/etc/patroni/config.yml");
			List<List<String>> lines = Words.of(String.join("\n", config.get("postgresql").get("pg_hba")));
			Inventory inventory = plan.inventory();
			Map<String, List<String>> entered = new LinkedHashMap<>();
			entered.put(inventory.applicationUser().value(), List.of(inventory.database().value()));
			inventory.databaseRoles().forEach((role) -> entered.put(role.name().value(), role.databases()));
			entered.forEach((user, own) -> entered.values().stream().flatMap(List::stream).forEach((database) -> {
				for (Cidr network : networks(inventory, user)) {
					Ipv4Address from = plan.with(Role.HAPROXY).isEmpty() ? network.network()
							: plan.with(Role.HAPROXY).get(0).address();
					assertThat(admits(lines, database, user, from)).as("%s to %s from %s", user, database, from)
						.isEqualTo(own.contains(database));
				}
			}));
		});
	}

	/** nftables rejects a set with overlapping elements. */
	@Test
	void firewallAllowsEnteredSubnetsWithoutOverlaps() {
		each((plan, bundle) -> {
			List<String> clients = new ArrayList<>();
			for (Host host : plan.hosts()) {
				List<List<String>> lines = Words
					.of(bundle.file("hosts/" + host.name() + "/etc/pg-ha/firewall.nft").text());
				for (List<String> line : lines.stream().filter((words) -> words.contains("saddr")).toList()) {
					List<String> sources = line.subList(line.indexOf("{") + 1, line.indexOf("}"))
						.stream()
						.map((source) -> source.replace(",", ""))
						.map((source) -> source.contains("/") ? source : source + "/32")
						.toList();
					List<Cidr> networks = sources.stream().map(Cidr::parse).toList();
					assertThat(networks).allSatisfy(
							(network) -> assertThat(networks).filteredOn((other) -> other.contains(network.network()))
								.containsExactly(network));
					if (line.contains(String.valueOf(plan.write().port()))) {
						clients.addAll(sources);
					}
				}
			}
			assertThat(plan.inventory().applicationCidrs()).allSatisfy((wanted) -> assertThat(clients).map(Cidr::parse)
				.anyMatch((network) -> network.contains(wanted.network()) && network.prefix() <= wanted.prefix()));
		});
	}

	/** Returns whether the first matching line allows the connection. */
	private static boolean admits(List<List<String>> lines, String database, String user, Ipv4Address from) {
		return lines.stream()
			.filter((line) -> line.size() == 5 && !line.get(3).startsWith("127."))
			.filter((line) -> Arrays.asList(line.get(1).split(",")).contains(database))
			.filter((line) -> line.get(2).equals(user) && Cidr.parse(line.get(3)).contains(from))
			.anyMatch((line) -> line.get(4).equals("scram-sha-256"));
	}

	private static List<Cidr> networks(Inventory inventory, String user) {
		return inventory.databaseRoles()
			.stream()
			.filter((role) -> role.name().value().equals(user))
			.map(DatabaseRole::networks)
			.filter((own) -> !own.isEmpty())
			.findFirst()
			.orElse(inventory.applicationCidrs());
	}

}
