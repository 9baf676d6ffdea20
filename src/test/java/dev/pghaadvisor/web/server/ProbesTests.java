package dev.pghaadvisor.web.server;

import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the health probes. */
@PagesTest
class ProbesTests {

	@Autowired
	private MockMvcTester mvc;

	@Autowired
	private HealthEndpointGroups groups;

	/**
	 * A store outage must not fail the liveness probe either, because that would trigger
	 * a restart.
	 */
	@Test
	void anInstanceStaysReadyWithoutItsStore() {
		assertThat(this.groups.getPrimary()).matches((group) -> group.isMember("db"));
		assertThat(this.groups.getNames()).containsExactlyInAnyOrder("liveness", "readiness").allSatisfy((probe) -> {
			assertThat(this.groups.get(probe)).isNotNull().matches((group) -> !group.isMember("db"));
			assertThat(this.mvc.get().uri("/actuator/health/" + probe)).hasStatusOk();
		});
	}

	@Test
	void aPublicUrlHasNoMetrics() {
		assertThat(this.mvc.get().uri("/actuator/prometheus")).hasStatus(404);
	}

}
