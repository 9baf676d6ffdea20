package dev.pghaadvisor.web;

import java.util.Map;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Effort;
import dev.pghaadvisor.store.Reports;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/** Counts the advisor's work, because times differ between machines. */
@PagesTest
class EffortTests {

	/** No other test has these answers, so nothing is planned for them yet. */
	private static final String UNMET = "rto=30s&availability=99.999&sites=two&storage=hdd&logging=sessions";

	@Autowired
	private MockMvcTester mvc;

	@Autowired
	private Advisor advisor;

	@Test
	void theStartEvaluatesNothing(@Autowired AtStartup startup) {
		assertThat(startup.evaluations()).isZero();
	}

	@Test
	void aWizardUpdateEvaluatesBothSidesAndSearchesNoRemedy() {
		Effort effort = this.advisor.effort();
		long evaluations = effort.evaluations().sum();
		long trials = effort.remedyTrials().sum();
		assertThat(this.mvc.get()
			.uri("/advisor?rpo=zero&" + UNMET)
			.header("HX-Request", "true")
			.header("HX-Current-URL", "/advisor?" + UNMET)).bodyText().contains("Missed: ", "“None”");
		assertThat(effort.evaluations().sum()).isEqualTo(evaluations + 2);
		assertThat(effort.remedyTrials().sum()).isEqualTo(trials);
		assertThat(this.mvc.get().uri("/advice?" + UNMET)).hasStatusOk();
		assertThat(effort.remedyTrials().sum()).isGreaterThan(trials);
	}

	@Test
	void thePageAndTheZipShareTheClustersThatTheyCompare() {
		String answers = "?rto=30s&availability=99.999&work=analytics&storage=hdd";
		assertThat(this.mvc.get().uri("/advice/bundle.zip" + answers)).hasStatusOk();
		long trials = this.advisor.effort().remedyTrials().sum();
		assertThat(this.mvc.get().uri("/advice" + answers)).hasStatusOk();
		assertThat(this.advisor.effort().remedyTrials().sum()).isEqualTo(trials);
	}

	@Test
	void onlyTheFirstVisitOfASharedReportPlansIt(@Autowired Reports reports) {
		String page = "/r/"
				+ reports.create(this.advisor.consult(Map.of("storage", "hdd", "work", "mixed"), Map.of()), false)
					.token();
		assertThat(this.mvc.get().uri(page)).hasStatusOk();
		long evaluations = this.advisor.effort().evaluations().sum();
		assertThat(this.mvc.get().uri(page)).hasStatusOk();
		assertThat(this.advisor.effort().evaluations().sum()).isEqualTo(evaluations);
	}

}
