package dev.pghaadvisor.web.reports;

import java.time.Instant;
import java.util.Map;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.store.Snapshot;
import dev.pghaadvisor.store.StoredFiles;
import dev.pghaadvisor.store.StoredReport;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.FormValues;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** A report that an earlier release stored, whose omitted answers were the defaults. */
class RevisionTests {

	private static final Advisor ADVISOR = Recommendations.ADVISOR;

	private final Drafts drafts = new Drafts(ADVISOR);

	@ParameterizedTest
	@CsvSource({ "criticality=mission-critical, simple-3, keepalived", "criticality=business, full-3, keepalived",
			"network=routed&load-balancer=existing, simple-3, external-lb", "host-failures=two, full-8, keepalived",
			"hosts=two&backups=host, simple-1, direct" })
	void aRevisionStartsFromTheStoredCluster(String query, String size, String entry) {
		Recommendation then = Recommendations.generated(Recommendations.answers(query),
				Map.of("size", size, "entry", entry));

		Map<String, String> fields = revision(then, Map.of()).fields(true);
		ClusterPlan now = this.drafts.ofForm(FormValues.of(fields)).recommendation().plan();

		assertThat(now.shape()).isEqualTo(then.plan().shape());
		assertThat(now.advice().answers().options()).isEqualTo(then.advice().answers().options());
	}

	@Test
	void whatTheAuthorEnteredKeepsItsMeaning() {
		Recommendation then = Recommendations.generated(Map.of(), Map.of("size", "full-3"));

		assertThat(revision(then, Map.of("derive", "hardware", "design", "recommended")).fields(true))
			.containsEntry("backups", "none")
			.containsEntry("replication", "by-need")
			.doesNotContainKeys("derive", "design");
	}

	private Revision revision(Recommendation then, Map<String, String> entered) {
		return new Revision(ADVISOR, new TodaysClusters(this.drafts),
				new StoredReport("token", Instant.EPOCH, "earlier", "earlier",
						new Snapshot(JsonMapper.shared().valueToTree(new ReportWriter(ADVISOR).view(then))),
						then.advice().answers().unusual(), then.inventory(), null, null, ScriptZip.NONE, entered,
						new StoredFiles(new byte[0])));
	}

}
