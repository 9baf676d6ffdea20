package dev.pghaadvisor.report.document;

import java.util.Map;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.view.ReportView;
import org.junit.jupiter.api.Test;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link DecisionRecord}. */
class DecisionRecordTests {

	private static final ReportWriter WRITER = new ReportWriter(Recommendations.ADVISOR);

	@Test
	void recordsTheDecisionAndTheRejectedOptions() {
		String record = record(
				WRITER.view(Recommendations.ADVISOR.consult(Map.of("criticality", "internal"), Map.of())));
		assertThat(record).containsSubsequence("# High availability for PostgreSQL\n", "Internal tool", "## Decision",
				"the simple design, without HAProxy (3 database hosts", "## Consequences", said("tile.outage"),
				"## Rejected", said("side.title.full-vip"));
	}

	@Test
	void statesTheTradeOffAndListsCounterargumentsSeparately() {
		assertThat(record(WRITER.view(Recommendations.simple()))).contains(said("gain.no-proxy"), said("price.later"));
		Map<String, String> large = Recommendations
			.answers("criticality=internal&failover-errors=tolerated&workload=large");
		String record = record(WRITER.view(Recommendations.ADVISOR.consult(large, Map.of())));
		String against = "A large database usually";
		assertThat(record.substring(0, record.indexOf("## Consequences"))).doesNotContain(against);
		assertThat(record.substring(record.indexOf("## Rejected"))).contains(against);
	}

	@Test
	void omitsDefaultAnswersAndHasNoRejectedSectionWhenBlocked() {
		assertThat(record(WRITER.view(Recommendations.ADVISOR.consult(Map.of(), Map.of()))))
			.contains("All answers are the defaults");
		assertThat(record(WRITER.view(Recommendations.blocked()))).contains("Two database hosts")
			.doesNotContain("## Rejected");
	}

	private static String record(ReportView view) {
		return Markdown.render("adr", new DecisionRecord(view));
	}

	@Test
	void statesTheConditionsOfAnImportBeforeTheConsequences() {
		assertThat(record(WRITER.view(Recommendations.ADVISOR.consult(Map.of("existing-data", "other"), Map.of()))))
			.containsSubsequence("What to order", said("existing.all-new"), said("import.needs-dump-logical", 500),
					"## Consequences");
	}

}
