package dev.pghaadvisor.web;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Effort;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/** Counts the advisor's work, because times differ between machines. */
@PagesTest
class EffortTests {

	private static final String UNMET = "rto=30s&availability=99.999&sites=two";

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

}
