package dev.pghaadvisor.plan;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.report.change.Changes;
import dev.pghaadvisor.report.change.Installed;
import dev.pghaadvisor.report.document.Documents;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests which roles' subnets are refused, through the entrance that users take. */
class RoleSubnetsTests {

	private static final Advisor ADVISOR = Recommendations.ADVISOR;

	private static final String ANALYST = "analyst app 198.51.100.0/24";

	@Test
	void aNewClusterWithHaproxyRefusesTheSubnetAndSaysWhatWorks() {
		assertThatExceptionOfType(InvalidInventoryException.class)
			.isThrownBy(() -> ADVISOR.evaluate(Map.of(), Map.of("databaseRoles", List.of(ANALYST))))
			.withMessageContainingAll("analyst", "198.51.100.0/24", "applicationCidrs", "simple design");
		assertThat(
				ADVISOR.evaluate(Map.of(), Map.of("design", "simple", "databaseRoles", List.of(ANALYST))).plan().hba())
			.anyMatch((rule) -> rule.line().matches(".* analyst +198.51.100.0/24 .*"));
	}

	@Test
	void aRunningClusterKeepsItsSubnetsButGetsNoMore() {
		ClusterPlan running = recorded("full-3", ANALYST);
		assertThat(refusal(running, recorded("full-3", ANALYST, "worker app=write")))
			.doesNotContain("HAProxy, PostgreSQL");
		assertThat(refusal(running, recorded("full-3", ANALYST, "worker app 198.51.100.0/24")))
			.contains("restrict worker");
		assertThat(refusal(recorded("simple-3", ANALYST), running)).contains("restrict analyst");
	}

	private static String refusal(ClusterPlan running, ClusterPlan wanted) {
		return Documents.text(Changes.between(ADVISOR, Installed.of(running), wanted)).replaceAll("\\s+", " ");
	}

	private static ClusterPlan recorded(String size, String... roles) {
		return Recommendations.generated(Map.of(), Map.of("size", size, "databaseRoles", List.of(roles))).plan();
	}

}
