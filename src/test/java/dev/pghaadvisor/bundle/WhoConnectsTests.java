package dev.pghaadvisor.bundle;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.request.RunningClusterChange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A load balancer in the hosts' subnet serves applications in another one. */
class WhoConnectsTests {

	private static final Advisor ADVISOR = Recommendations.ADVISOR;

	private static final String HOSTS = "10.8.0.0/24";

	private static final String APPLICATIONS = "10.9.0.0/22";

	private final Map<String, Object> inventory = Recommendations.hosts("", "", "");

	WhoConnectsTests() {
		this.inventory.remove("vip");
		this.inventory.put("applicationCidrs", APPLICATIONS);
	}

	@ParameterizedTest
	@ValueSource(strings = { "network=aws", "load-balancer=existing" })
	void aNewClusterAdmitsTheConnectionsOfALoadBalancerThatCanProbeIt(String answer) {
		ClusterPlan plan = plan(answer);
		assertThat(sources(plan, 5432)).contains(HOSTS, APPLICATIONS).containsAll(sources(plan, 8008));
	}

	@Test
	void typedSubnetsReplaceTheAssumedOnes() {
		this.inventory.put("balancerCidrs", "10.7.0.0/28");
		assertThat(sources(plan("network=aws"), 5432)).contains("10.7.0.0/28").doesNotContain(HOSTS);
	}

	@Test
	void aRunningClusterKeepsItsFirewall() {
		this.inventory.putAll(Map.of("size", "simple-3", "entry", "cloud-lb"));
		assertThat(sources(plan("network=aws"), 5432)).contains(APPLICATIONS).doesNotContain(HOSTS);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "read-scaling=now" })
	void repeatingARequestNeitherWidensNorNarrowsTheFirewall(String builtWith) {
		ClusterPlan running = plan(builtWith + "&network=aws");
		ClusterRequest own = new ClusterRequest(Map.of("network", "aws"), this.inventory, null);
		ClusterRequest again = RunningClusterChange.of(own, ADVISOR, running);
		assertThat(sources(ADVISOR.evaluate(again.answers(), again.inventory().fields()).plan(), 5432))
			.isEqualTo(sources(running, 5432));
	}

	private ClusterPlan plan(String answers) {
		return ADVISOR.evaluate(Recommendations.answers(answers + "&backups=host"), this.inventory).plan();
	}

	private static List<String> sources(ClusterPlan plan, int port) {
		return plan.inbound(plan.hosts().get(0))
			.stream()
			.filter((rule) -> rule.port() == port)
			.flatMap((rule) -> rule.sources().stream())
			.toList();
	}

}
