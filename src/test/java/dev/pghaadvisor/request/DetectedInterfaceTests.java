package dev.pghaadvisor.request;

import java.util.Map;
import java.util.Objects;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.bundle.Sample;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.questionnaire.RequestVersion;
import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class DetectedInterfaceTests {

	private static final Advisor ADVISOR = new Advisor(RuleBook.bundled(), Measurements.of(Map.of()));

	@ParameterizedTest
	@CsvSource({ "TWO, '', auto", "TWO, ens18, ens18", "UNSTATED, '', eth0", "UNSTATED, Auto, auto" })
	void aNewClusterDetectsItsInterfaceUnlessTheRequestIsOlder(RequestVersion version, String typed, String expected) {
		assertThat(plan(request(version, typed)).record()).containsEntry("interface", expected);
	}

	@ParameterizedTest
	@CsvSource({ "eth0, TWO, ''", "ens18, TWO, auto", "auto, TWO, ''", "auto, UNSTATED, ''" })
	void aRunningClusterKeepsItsInterface(String running, RequestVersion version, String typed) {
		ClusterRequest changed = Continuation.of(request(version, typed), ADVISOR, plan(request(version, running)));
		assertThat(plan(changed).record()).containsEntry("interface", running);
	}

	@Test
	void onlyKeepalivedsFallbackNamesAnInterface() {
		Bundle bundle = Sample.DEFAULT.bundle();
		assertThat(bundle.files().values()).filteredOn((file) -> file.text().matches("(?s).*(eth0|(dev|on) auto\\b).*"))
			.isNotEmpty()
			.allSatisfy((file) -> assertThat(file.path()).endsWith("/keepalived.conf"));
	}

	private static ClusterRequest request(RequestVersion version, String typed) {
		return new ClusterRequest(Map.of("derive", "all"), typed.isEmpty() ? Map.of() : Map.of("interface", typed),
				null)
			.in(version);
	}

	private static ClusterPlan plan(ClusterRequest request) {
		ClusterRequest complete = request.upgrade(ADVISOR.ruleBook()).request();
		return Objects.requireNonNull(ADVISOR.consult(complete.answers(), complete.inventory()).plan());
	}

}
