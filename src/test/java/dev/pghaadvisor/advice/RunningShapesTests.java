package dev.pghaadvisor.advice;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.rules.Finding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that clusters from earlier releases keep their layout and their entry point.
 */
class RunningShapesTests {

	private static final Advisor ADVISOR = Recommendations.ADVISOR;

	@ParameterizedTest
	@CsvSource({ "same-l2, unknown, keepalived", "other-cloud, unknown, keepalived", "routed, single-host, external-lb",
			"aws, unknown, cloud-lb", "routed, multi-host, multi-host" })
	void everySizeIsKeptWithEveryEntryPoint(String network, String drivers, String entry) {
		for (Footprint size : EnumSet.complementOf(EnumSet.of(Footprint.SIMPLE_1))) {
			for (String sites : List.of("one", "three")) {
				Recommendation kept = Recommendations.generated(
						Map.of("criticality", "internal", "network", network, "drivers", drivers, "sites", sites),
						Map.of("size", size.id(), "entry", entry));

				assertThat(kept.inventory()).containsEntry("size", size.id()).containsEntry("entry", entry);
				assertThat(kept.keepsRunning()).as("the current advice is shown beside " + size)
					.isEqualTo(size != Footprint.SIMPLE_3);
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "other-cloud, keepalived, network, openstack", "routed, external-lb, load-balancer, existing" })
	void anEarlierFileKeepsItsEntryPoint(String network, String entry, String question, String answer) {
		Recommendation kept = Recommendations.generated(Map.of("network", network),
				Map.of("size", "simple-3", "entry", entry));

		assertThat(kept.inventory()).containsEntry("size", "simple-3").containsEntry("entry", entry);
		assertThat(kept.advice().answers().option(question)).isEqualTo(answer);
		assertThat(kept.warnings()).extracting(Finding::rule).contains("entry-point-is-kept");
	}

	@Test
	void onlyHaproxyHostsShareASubnetInARoutedNetwork() {
		assertThat(ADVISOR
			.consult(Map.of("network", "routed", "backups", "none"),
					Map.of("vip", "10.0.4.9", "hosts",
							hosts("10.0.1.1", "10.0.2.1", "10.0.3.1", "10.0.4.1", "10.0.4.2")))
			.inventory()).containsEntry("size", "full-5").containsEntry("vip", "10.0.4.9/24");
	}

	@Test
	void witnessSiteStoresNoDataWhenThreeHostsAreEntered() {
		Recommendation sized = ADVISOR.consult(
				Recommendations.bare("criticality=internal&sites=two-and-witness&rpo=zero"),
				Map.of("vip", "10.0.1.9", "hosts", hosts("10.0.1.1", "10.0.1.2", "10.9.9.3")));

		assertThat(sized.advice().settings().asMap()).containsEntry("footprint", "simple-2w")
			.containsEntry("synchronous-node-count", "1");
	}

	private static List<Map<String, String>> hosts(String... addresses) {
		return Stream.of(addresses).map((address) -> Map.of("address", address)).toList();
	}

}
