package dev.pghaadvisor.report;

import java.util.Map;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;

import static dev.pghaadvisor.support.Sentences.ANY;
import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests the order of suggested changes and missed targets in a report. */
class ChangesTests {

	private final Advisor advisor = new Advisor(RuleBook.bundled(), Measurements.bundled());

	private final ReportWriter writer = new ReportWriter(this.advisor);

	@Test
	void onlyBlockedAnswersGetChangesAndEachNamesItsResult() {
		assertThat(view(Map.of()).changes()).isEmpty();
		assertThat(view(Map.of("hosts", "two", "host-failures", "two")).changes())
			.map((change) -> change.query() + " " + change.outcome())
			.contains("host-failures=one&hosts=two " + said("outcome.full", 3));
	}

	@Test
	void listsAMissedTargetFirstWithTheLimitAndTheForecast() {
		ReportView.Notice first = view(Map.of("rto", "30s", "storage", "hdd")).warnings().get(0);
		assertThat(first.missed()).isTrue();
		assertThat(first.headline().english()).contains(said("miss.rto", ANY, 30)).containsPattern("for \\d+ s");
		assertThat(view(Map.of()).warnings()).noneMatch((notice) -> Boolean.TRUE.equals(notice.missed()));
	}

	private ReportView view(Map<String, String> answers) {
		return this.writer.view(this.advisor.consult(answers, Map.of()));
	}

}
