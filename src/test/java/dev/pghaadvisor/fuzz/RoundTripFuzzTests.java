package dev.pghaadvisor.fuzz;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.inventory.DatabaseRole;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.DomainName;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Parses generated files the way each service does and checks that the files contain the
 * entered names and addresses.
 */
class RoundTripFuzzTests {

	private static final Pattern IDENTIFIER = Pattern.compile("\"((?:[^\"]|\"\")+)\"");

	@Test
	void theAnswersFileProducesTheSamePlan() {
		each((plan, bundle) -> {
			Map<String, Map<String, Object>> file = yaml(bundle, "answers.yaml");
			Map<String, String> answers = new LinkedHashMap<>();
			file.get("answers").forEach((question, option) -> answers.put(question, (String) option));
			ClusterPlan again = new ValidRequest(answers, file.get("inventory")).plan();
			assertThat(again.inventory()).isEqualTo(plan.inventory());
			assertThat(again.shape()).isEqualTo(plan.shape());
			assertThat(again.postgres()).isEqualTo(plan.postgres());
		});
	}

	@Test
	void ansibleFindsEveryHostAndItsGroups() {
		each((plan, bundle) -> {
			Map<String, Map<String, Map<String, Map<String, Object>>>> file = yaml(bundle, "inventory.yml");
			Map<String, String> found = new LinkedHashMap<>();
			file.get("all").get("hosts").forEach((name, host) -> found.put(name, (String) host.get("ansible_host")));
			Map<String, String> reached = addresses(plan.allHosts());
			plan.hosts()
				.stream()
				.filter((host) -> plan.sshAddress(host) != null)
				.forEach((host) -> reached.put(host.name().value(), String.valueOf(plan.sshAddress(host))));
			assertThat(found).isEqualTo(reached);
			file.get("all")
				.get("children")
				.forEach((group, members) -> assertThat(((Map<?, ?>) members.get("hosts")).keySet()).as(group)
					.isEqualTo(addresses(plan.allHosts()
						.stream()
						.filter((host) -> host.roles().stream().anyMatch((role) -> role.id().equals(group)))
						.toList()).keySet()));
			bundle.files()
				.keySet()
				.stream()
				.filter((path) -> path.endsWith(".yml"))
				.forEach((path) -> yaml(bundle, path));
		});
	}

	@Test
	void machineReadableFilesContainTheSameNamesAndAddresses() {
		each((plan, bundle) -> {
			JsonNode topology = JsonMapper.shared().readTree(bundle.file("topology.json").text());
			assertThat(topology.path("cluster").asString()).isEqualTo(plan.inventory().cluster().value());
			Map<String, String> found = new LinkedHashMap<>();
			topology.path("hosts")
				.forEach((host) -> found.put(host.path("name").asString(), host.path("address").asString()));
			assertThat(found).isEqualTo(addresses(plan.allHosts()));
		});
	}

	@Test
	void patroniConfigIdentifiesTheClusterTheMemberAndEtcd() {
		eachHost(Role.POSTGRESQL, (host, plan, bundle) -> {
			Map<String, Object> config = yaml(bundle, "hosts/" + host.name() + "/etc/patroni/config.yml");
			assertThat(config).containsEntry("scope", plan.inventory().cluster().value())
				.containsEntry("name", host.name().value());
			assertThat(config.get("postgresql")).asString().contains("connect_address=" + host.address() + ":5432");
			assertThat(config.containsKey("etcd3") ? config.get("etcd3") : config.get("etcd")).asString()
				.contains(plan.with(Role.ETCD)
					.stream()
					.map((member) -> member.address() + ":2379")
					.collect(Collectors.joining(", ", "hosts=[", "]")));
		});
	}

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

	@Test
	void etcdFindsItsMembers() {
		eachHost(Role.ETCD, (host, plan, bundle) -> {
			List<List<String>> lines = Words.of(bundle.file("hosts/" + host.name() + "/etc/default/etcd").text());
			assertThat(lines).contains(List.of("ETCD_NAME=" + host.name()),
					List.of("ETCD_INITIAL_CLUSTER_TOKEN=" + plan.inventory().cluster()),
					List.of(plan.with(Role.ETCD)
						.stream()
						.map((member) -> member.name() + "=" + plan.urls().etcdPeer(member.address().value()))
						.collect(Collectors.joining(",", "ETCD_INITIAL_CLUSTER=", ""))));
		});
	}

	@Test
	void haproxyRoutesToEveryDatabaseHost() {
		eachHost(Role.HAPROXY, (host, plan, bundle) -> {
			List<List<String>> lines = Words
				.of(bundle.file("hosts/" + host.name() + "/etc/haproxy/haproxy.cfg").text());
			assertThat(lines.subList(lines.indexOf(List.of("listen", "postgresql_write")),
					lines.indexOf(List.of("listen", "postgresql_read"))))
				.filteredOn((line) -> line.get(0).equals("server"))
				.map((line) -> line.subList(1, 3))
				.isEqualTo(plan.with(Role.POSTGRESQL)
					.stream()
					.map((member) -> List.of(member.name().value(), member.address() + ":5432"))
					.toList());
		});
	}

	@Test
	void keepalivedMovesTheVipBetweenItsHosts() {
		eachHost(Role.KEEPALIVED, (host, plan, bundle) -> {
			List<List<String>> lines = Words
				.of(bundle.file("hosts/" + host.name() + "/etc/keepalived/keepalived.conf").text());
			String carrier = plan.networkInterface(host).value();
			assertThat(Words.after(lines, "interface")).containsExactly(carrier);
			assertThat(Words.block(lines, "virtual_ipaddress"))
				.containsExactly(List.of(plan.inventory().vip().toString(), "dev", carrier));
			assertThat(Words.block(lines, "unicast_peer")).isEqualTo(plan.with(Role.KEEPALIVED)
				.stream()
				.filter((other) -> !other.equals(host))
				.map((other) -> List.of(other.address().value()))
				.toList());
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

	@Test
	void sqlPreservesNamesAsEntered() {
		eachHost(Role.POSTGRESQL, (host, plan, bundle) -> {
			String user = plan.inventory().applicationUser().value();
			String database = plan.inventory().database().value();
			String sql = bundle.file("hosts/" + host.name() + "/etc/patroni/post_bootstrap.sh").text();
			assertThat(sql.lines()
				.filter((line) -> line.startsWith("CREATE ") || line.startsWith("REVOKE "))
				.flatMap((line) -> IDENTIFIER.matcher(line).results())
				.map((name) -> name.group(1).replace("\"\"", "\""))).containsExactly(user, database, user, database);
			if (!plan.inventory().databaseRoles().isEmpty()) {
				Map<String, Map<String, Object>> roles = yaml(bundle, "hosts/" + host.name() + "/etc/pg-ha/roles.yml");
				assertThat(roles.get("databases")).containsEntry(database, user);
				plan.inventory()
					.databaseRoles()
					.forEach((role) -> assertThat(roles.get("roles").get(role.name().value())).isEqualTo(role.grants()
						.stream()
						.collect(
								Collectors.toMap((grant) -> grant.database().value(), (grant) -> grant.right().id()))));
			}
		});
	}

	@Test
	void shellParsesEveryNameAsOneWord() {
		each((plan, bundle) -> {
			List<List<String>> lines = Words.of(bundle.file("prepare.sh").text());
			Inventory inventory = plan.inventory();
			assertThat(lines)
				.contains(loop("host", plan.with(Role.POSTGRESQL).stream().map((host) -> host.name().value())));
			if (!inventory.databaseRoles().isEmpty()) {
				assertThat(lines)
					.contains(loop("role", inventory.databaseRoles().stream().map((role) -> role.name().value())));
			}
			if (plan.transport() == Transport.TLS) {
				Host first = plan.with(Role.POSTGRESQL).get(0);
				assertThat(Words.after(lines, "certificate", first.name().value(), "/etc/pg-ha/tls/host.pem", "ca"))
					.singleElement()
					.satisfies((subjects) -> assertThat(subjects.split(","))
						.contains("DNS:" + first.name(), "IP:" + first.address())
						.containsAll(inventory.names().stream().map(DomainName::value).map("DNS:"::concat).toList()));
			}
			if (plan.shape().entry() == ClientAccess.KEEPALIVED) {
				Host front = plan.with(Role.KEEPALIVED).get(0);
				assertThat(Words.of(bundle.file("hosts/" + front.name() + "/preflight.sh").text()))
					.filteredOn((line) -> line.get(0).startsWith("record="))
					.singleElement()
					.satisfies((line) -> assertThat(line).singleElement()
						.asString()
						.startsWith("record=cluster " + inventory.cluster() + ", ")
						.contains("VIP " + inventory.vip() + " on " + plan.networkInterface(front) + ", "));
			}
		});
	}

	private static List<String> loop(String variable, Stream<String> words) {
		return Stream.of(Stream.of("for", variable, "in"), words)
			.flatMap((all) -> all)
			.collect(Collectors.collectingAndThen(Collectors.toList(), (line) -> {
				line.set(line.size() - 1, line.get(line.size() - 1) + ";");
				line.add("do");
				return line;
			}));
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

	private static Map<String, String> addresses(List<Host> hosts) {
		Map<String, String> addresses = new LinkedHashMap<>();
		hosts.forEach((host) -> addresses.put(host.name().value(), host.address().value()));
		return addresses;
	}

	private static <T> T yaml(Bundle bundle, String path) {
		return new Yaml(new SafeConstructor(new LoaderOptions())).load(bundle.file(path).text());
	}

	private static void each(BiConsumer<ClusterPlan, Bundle> property) {
		Fuzz.each(2, (random) -> {
			ClusterPlan plan = ValidRequest.of(random).plan();
			property.accept(plan, Components.bundle(plan, Map.of()));
		});
	}

	private static void eachHost(Role role, HostProperty property) {
		each((plan, bundle) -> plan.with(role).forEach((host) -> property.check(host, plan, bundle)));
	}

	private interface HostProperty {

		void check(Host host, ClusterPlan plan, Bundle bundle);

	}

}
