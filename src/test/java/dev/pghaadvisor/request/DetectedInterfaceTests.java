package dev.pghaadvisor.request;

import java.util.Map;
import java.util.Objects;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.bundle.Sample;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class DetectedInterfaceTests {

	private static final Advisor ADVISOR = new Advisor(RuleBook.bundled(), Measurements.of(Map.of()));

	@ParameterizedTest
	@CsvSource({ "'', auto", "ens18, ens18", "Auto, auto" })
	void aNewClusterDetectsItsInterface(String typed, String expected) {
		assertThat(plan(request(typed)).record()).containsEntry("interface", expected);
	}

	@ParameterizedTest
	@CsvSource({ "eth0, ''", "ens18, auto", "auto, ''" })
	void aRunningClusterKeepsItsInterface(String running, String typed) {
		ClusterRequest changed = RunningClusterChange.of(request(typed), ADVISOR, plan(request(running)));
		assertThat(plan(changed).record()).containsEntry("interface", running);
	}

	@Test
	void onlyKeepalivedsFallbackNamesAnInterface() {
		Bundle bundle = Sample.DEFAULT.bundle();
		assertThat(bundle.files().values()).filteredOn((file) -> file.text().matches("(?s).*(eth0|(dev|on) auto\\b).*"))
			.isNotEmpty()
			.allSatisfy((file) -> assertThat(file.path()).endsWith("/keepalived.conf"));
	}

	private static ClusterRequest request(String typed) {
		return new ClusterRequest(Map.of(), typed.isEmpty() ? Map.of() : Map.of("interface", typed), null);
	}

	private static ClusterPlan plan(ClusterRequest request) {
		return Objects.requireNonNull(Advised.of(ADVISOR, request).recommendation().plan());
	}

}
