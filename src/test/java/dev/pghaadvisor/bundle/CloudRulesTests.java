package dev.pghaadvisor.bundle;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.InboundRule;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.review.Reviews;
import dev.pghaadvisor.support.Sweep;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The instructions for a load balancer fit the rest of the bundle. */
class CloudRulesTests {

	private static final List<Map<String, String>> ADD_ONS = List.of(Map.of(),
			Map.of("pooler", "transaction", "backups", "host", "monitoring", "prometheus", "reporting", "replica",
					"read-scaling", "now"),
			Map.of("pooler", "session", "backups", "host", "sites", "two"),
			Map.of("pooler", "transaction", "platform", "rhel-9", "read-scaling", "now"));

	static List<Map<String, String>> answers() {
		List<Map<String, String>> all = Stream.of("aws", "azure", "gcp", "other-cloud")
			.flatMap((network) -> Stream.of("none", "advanced").flatMap((routing) -> ADD_ONS.stream().map((more) -> {
				Map<String, String> answers = new HashMap<>(more);
				answers.putAll(Map.of("criticality", "internal", "network", network, "load-balancer", "existing",
						"routing", routing));
				return answers;
			})))
			.toList();
		return Sweep.of(7, all);
	}

	@ParameterizedTest
	@MethodSource("answers")
	void everyConnectionStringHasAListenerAndEveryInboundPortIsAllowed(Map<String, String> answers) {
		ClusterPlan plan = Objects
			.requireNonNull(
					Reviews.ADVISOR
						.consult(answers,
								Map.of("monitoringCidrs", List.of("198.51.100.0/28"), "pgHba",
										List.of("hostssl app app 203.0.113.64/28 scram-sha-256")))
						.plan());
		String manuals = Components.bundle(plan, Map.of())
			.files()
			.values()
			.stream()
			.filter((file) -> file.path().matches("[A-Z]+[.]md"))
			.map(BundleFile::text)
			.collect(Collectors.joining("\n"));
		List<MatchResult> listeners = find("(?m)^\\| (\\d+) \\| [^|]+ \\| [\\d.]+:(\\d+).* on port (\\d+) ", manuals);
		Map<String, String> allowed = find("(?m)^\\| (\\d+) \\| ([^|]+) \\|$", manuals).stream()
			.collect(Collectors.toMap((row) -> row.group(1), (row) -> row.group(2)));

		List<String> ports = listeners.stream().map((row) -> row.group(1)).toList();
		assertThat(find("BALANCER(?::|\\s+port=| PGPORT=)(\\d+)", manuals)).isNotEmpty()
			.allSatisfy((string) -> assertThat(ports).contains(string.group(1)));
		assertThat(find("HAProxy's port (\\d+), without|for the leader and port (\\d+)", manuals))
			.allSatisfy((text) -> assertThat(ports).contains(Objects.requireNonNullElse(text.group(1), text.group(2))));
		if (plan.balancer() == Balancer.OTHER && plan.shape().platform().installed()) {
			assertThat(find("--listen-port (\\d+)", manuals).stream().map((one) -> one.group(1))).isEqualTo(ports);
		}
		for (MatchResult listener : listeners) {
			assertThat(List.of(allowed.get(listener.group(2)), allowed.get(listener.group(3))))
				.allMatch((sources) -> sources.contains("load balancer") || sources.contains("/"));
		}
		List<String> hosts = plan.allHosts().stream().map((host) -> host.address().value()).toList();
		for (Host host : plan.allHosts()) {
			for (InboundRule rule : plan.inbound(host)) {
				assertThat(allowed).containsKey(String.valueOf(rule.port()));
				String sources = allowed.get(String.valueOf(rule.port()));
				assertThat(rule.sources()).as("port %d: %s", rule.port(), sources)
					.allMatch((source) -> sources.contains("`" + source + "`")
							|| (hosts.contains(source) && sources.contains("the cluster's hosts"))
							|| (plan.subnets().all().toString().contains(source) && sources.contains("load balancer")));
			}
		}
	}

	private static List<MatchResult> find(String pattern, String text) {
		return Pattern.compile(pattern).matcher(text).results().toList();
	}

}
