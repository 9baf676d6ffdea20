package dev.pghaadvisor.report;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.report.view.ReportView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Two hosts are the commonest size, and the easiest to advise wrongly. */
class TwoHostsTests {

	@ParameterizedTest
	@ValueSource(strings = { "criticality=internal&team=none", "criticality=internal", "criticality=revenue&team=none",
			"criticality=lab", "team=dba-on-call", "rto=hour&team=none" })
	void noDefaultStopsWritesWhenOneHostFails(String answers) {
		for (String hosts : List.of("two", "two-and-witness")) {
			Recommendation advice = consult(answers + "&rpo=zero&hosts=" + hosts);
			assertThat(advice.plan().synchronous().strict()).as(hosts).isFalse();
			assertThat(advice.assessment().outage().unbounded()).as(hosts).isFalse();
		}
	}

	@Test
	void strictModeIsAvailableOnRequest() {
		assertThat(consult("hosts=two&rpo=zero&without-standby=stop").plan().synchronous().strict()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(strings = { "backups=own", "backups=none", "backups=s3", "sites=two", "criticality=business" })
	void rhelGetsAWitnessAndLearnsWhatItsFilesLack(String answers) {
		ReportView view = view(answers + "&hosts=two&platform=rhel-9");

		assertThat(view.machines()).hasSizeGreaterThanOrEqualTo(3);
		assertThat(view.alternatives().notices())
			.anyMatch((notice) -> notice.remedy().key().equals("third-machine.on-rhel"));
	}

	@Test
	void theThirdMachineIsNamedBesideAnOfferOfTwoServers() {
		assertThat(view("hosts=two").alternatives().notices())
			.filteredOn((notice) -> notice.headline().key().equals("third-machine.message"))
			.singleElement()
			.satisfies((notice) -> assertThat(notice.fix().words().english()).contains(said("action.two-servers")));
		assertThat(view("hosts=two-and-witness").warnings())
			.noneMatch((notice) -> notice.headline().key().equals("third-machine.message"));
	}

	private static Recommendation consult(String query) {
		return Recommendations.ADVISOR.consult(Recommendations.answers(query), Map.of());
	}

	private static ReportView view(String query) {
		return new ReportWriter(Recommendations.ADVISOR).view(consult(query));
	}

}
