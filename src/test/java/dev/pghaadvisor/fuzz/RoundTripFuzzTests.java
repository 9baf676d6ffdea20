package dev.pghaadvisor.fuzz;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.network.DomainName;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static dev.pghaadvisor.fuzz.RandomBundles.each;
import static dev.pghaadvisor.fuzz.RandomBundles.eachHost;
import static dev.pghaadvisor.fuzz.RandomBundles.yaml;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Parses generated files the way each service does and checks that the files contain the
 * entered names and addresses.
 */
@Exhaustive
class RoundTripFuzzTests {

	private static final Pattern IDENTIFIER = Pattern.compile("\"((?:[^\"]|\"\")+)\"");

	@Test
	void theAnswersFileProducesTheSamePlan() {
		each((plan, bundle) -> {
			Map<String, Map<String, Object>> file = yaml(bundle, "answers.yaml");
			Map<String, String> answers = new LinkedHashMap<>();
			file.get("answers").forEach((question, option) -> answers.put(question, (String) option));
			ClusterPlan again = new ValidRequest(answers, file.get("inventory")).plan();
			// The file also names the reporting host that the plan chose.
			assertThat(again.record()).isEqualTo(plan.record());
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
				.forEach((group,
						members) -> assertThat(
								((members.get("hosts") instanceof Map<?, ?> hosts) ? hosts : Map.of()).keySet())
							.as(group)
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
			assertThat(lines.stream()
				.skip(lines.indexOf(List.of("listen", "postgresql_write")) + 1L)
				.takeWhile((line) -> !line.get(0).equals("listen"))).filteredOn((line) -> line.get(0).equals("server"))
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
				line.set(line.size() - 1, line.getLast() + ";");
				line.add("do");
				return line;
			}));
	}

	private static Map<String, String> addresses(List<Host> hosts) {
		Map<String, String> addresses = new LinkedHashMap<>();
		hosts.forEach((host) -> addresses.put(host.name().value(), host.address().value()));
		return addresses;
	}

}
