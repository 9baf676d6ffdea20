package dev.pghaadvisor.store;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.report.ReportWriter;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Reports}. */
@SpringBootTest(classes = StoreOnly.class, webEnvironment = WebEnvironment.NONE,
		properties = "spring.datasource.url=jdbc:h2:mem:reports")
class ReportsTests {

	@Autowired
	private Reports reports;

	@Autowired
	private ReportRows rows;

	@Autowired
	private Artifacts artifacts;

	@Autowired
	private Advisor advisor;

	@Autowired
	private ReportWriter writer;

	@Test
	void returnsStoredReportsUnchanged() {
		Recommendation recommendation = Recommendations.full();
		Created created = this.reports.create(recommendation, true);
		StoredReport report = found(created.token());
		assertThat(report.snapshot().json())
			.hasToString(JsonMapper.shared().writeValueAsString(this.writer.view(recommendation)));
		assertThat(report.pages().byPath()).containsOnlyKeys("en/report.html", "en/details.html");
		assertThat(report.answers()).isEqualTo(recommendation.settled());
		assertThat(zip(report)).isEqualTo(this.writer.bundle(recommendation).zip());
	}

	@Test
	void tokensAreLongAndUnique() {
		Created one = this.reports.create(Recommendations.blocked(), true);
		Created other = this.reports.create(Recommendations.blocked(), true);
		assertThat(one.token()).hasSize(22).isNotEqualTo(other.token()).isNotEqualTo(one.deletionToken());
	}

	@Test
	void identicalDesignsShareTheirTwoZips() {
		long before = this.artifacts.count();
		Recommendation recommendation = this.advisor.consult(Recommendations.MONITORING, Map.of("cluster", "shared"));
		this.reports.create(recommendation, true);
		this.reports.create(recommendation, true);
		assertThat(this.artifacts.count()).isEqualTo(before + 2);
	}

	@Test
	void deletingNeedsTheRightTokenAndLeavesNothingBehind() {
		Recommendation recommendation = this.advisor.consult(Recommendations.MONITORING, Map.of("cluster", "deleted"));
		long before = this.artifacts.count();
		Created created = this.reports.create(recommendation, true);
		assertThat(this.reports.delete(created.token(), created.token())).isEqualTo(Deletion.REFUSED);
		assertThat(this.reports.find(created.token())).isInstanceOf(Lookup.Found.class);
		assertThat(this.reports.delete(created.token(), created.deletionToken())).isEqualTo(Deletion.DONE);
		assertThat(this.reports.find(created.token())).isInstanceOf(Lookup.Deleted.class);
		assertThat(this.reports.delete(created.token(), created.deletionToken())).isEqualTo(Deletion.GONE);
		assertThat(this.artifacts.count()).isEqualTo(before);
	}

	@Test
	void countExcludesDeletedReports() {
		long before = this.rows.countKept();
		Created created = this.reports.create(Recommendations.blocked(), true);
		assertThat(this.rows.countKept()).isEqualTo(before + 1);
		this.reports.delete(created.token(), created.deletionToken());
		assertThat(this.rows.countKept()).isEqualTo(before);
	}

	@Test
	void deletingAReportKeepsASharedZip() {
		Recommendation recommendation = this.advisor.consult(Recommendations.MONITORING, Map.of("cluster", "kept"));
		Created one = this.reports.create(recommendation, true);
		Created other = this.reports.create(recommendation, true);
		this.reports.delete(one.token(), one.deletionToken());
		assertThat(zip(found(other.token()))).isEqualTo(this.writer.bundle(recommendation).zip());
	}

	@Test
	void unknownAndMalformedTokensAreNotFound() {
		assertThat(this.reports.find("AAAAAAAAAAAAAAAAAAAAAA")).isInstanceOf(Lookup.Unknown.class);
		assertThat(this.reports.find("../../etc/passwd")).isInstanceOf(Lookup.Unknown.class);
		assertThat(this.reports.delete("AAAAAAAAAAAAAAAAAAAAAA", "x")).isEqualTo(Deletion.UNKNOWN);
	}

	@Test
	void sharingWithExampleAddressesDiscardsEnteredValues() {
		Recommendation mine = this.advisor.consult(Recommendations.MONITORING,
				Map.of("cluster", "my-secret-name", "applicationCidrs", List.of("198.51.100.0/24")));
		StoredReport report = found(this.reports.create(mine, false).token());
		assertThat(report.snapshot().toString()).doesNotContain("my-secret-name");
		assertThat(report.pages().byPath().values()).isNotEmpty()
			.allSatisfy((page) -> assertThat(page).asString().doesNotContain("my-secret-name"));
		assertThat(String.valueOf(report.inventory())).doesNotContain("my-secret-name", "198.51.100");
		Recommendation example = this.advisor.consult(Recommendations.MONITORING, Map.of());
		assertThat(zip(report)).isEqualTo(this.writer.bundle(example).zip());
	}

	@Test
	void sharingWithRealAddressesKeepsThem() {
		Recommendation mine = this.advisor.consult(Recommendations.MONITORING, Map.of("cluster", "my-name"));
		assertThat(found(this.reports.create(mine, true).token()).snapshot().name()).isEqualTo("my-name");
	}

	@Test
	void blockedAnswersAreStoredWithoutFiles() {
		StoredReport report = found(this.reports.create(Recommendations.blocked(), true).token());
		assertThat(report.hasFiles()).isFalse();
		assertThat(this.reports.files(report).isEmpty()).isTrue();
		assertThat(report.inventory()).isNull();
		assertThat(report.snapshot().json().path("blockers")).isNotEmpty();
	}

	@Test
	void deletesOnlyReportsOlderThanTheRetentionPeriod() {
		Created created = this.reports.create(Recommendations.blocked(), true);
		assertThat(this.reports.deleteOlderThan(Instant.EPOCH)).isZero();
		assertThat(this.reports.find(created.token())).isInstanceOf(Lookup.Found.class);
		assertThat(this.reports.deleteOlderThan(Instant.now().plusSeconds(60))).isPositive();
		assertThat(this.reports.find(created.token())).isInstanceOf(Lookup.Deleted.class);
	}

	@Test
	void deletingAReportDeletesItsFiles() {
		Created created = this.reports
			.create(this.advisor.consult(Recommendations.MONITORING, Map.of("cluster", "gone")), true);
		StoredReport report = found(created.token());
		this.reports.delete(created.token(), created.deletionToken());
		assertThat(report.hasFiles()).isTrue();
		assertThat(this.reports.files(report).isEmpty()).isTrue();
	}

	private byte[] zip(StoredReport report) {
		return this.reports.files(report).zip();
	}

	private StoredReport found(String token) {
		assertThat(this.reports.find(token)).isInstanceOf(Lookup.Found.class);
		return ((Lookup.Found) this.reports.find(token)).report();
	}

}
