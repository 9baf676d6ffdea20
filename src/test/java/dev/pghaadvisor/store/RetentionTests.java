package dev.pghaadvisor.store;

import java.time.Duration;
import java.time.Instant;

import dev.pghaadvisor.advice.Recommendations;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Retention}. */
@SpringBootTest(classes = StoreOnly.class, webEnvironment = WebEnvironment.NONE,
		properties = { "spring.datasource.url=jdbc:h2:mem:retention", "advisor.reports.retention=90" })
class RetentionTests {

	private static final Duration DAYS_90 = Duration.ofDays(90);

	@Autowired
	private Retention retention;

	@Autowired
	private Reports reports;

	@Test
	void keepsRecentReports() {
		String token = report();
		this.retention.deleteOldReports();
		assertThat(this.reports.find(token)).isInstanceOf(Lookup.Found.class);
	}

	@Test
	void deletesOldReportsOnlyIfBothClocksAgree() {
		String token = report();
		Instant today = Instant.now();
		Instant later = today.plus(DAYS_90).plusSeconds(60);
		new Retention(this.reports, DAYS_90, () -> later, () -> today).deleteOldReports();
		new Retention(this.reports, DAYS_90, () -> today, () -> later).deleteOldReports();
		assertThat(this.reports.find(token)).isInstanceOf(Lookup.Found.class);
		new Retention(this.reports, DAYS_90, () -> later, () -> later).deleteOldReports();
		assertThat(this.reports.find(token)).isInstanceOf(Lookup.Deleted.class);
	}

	private String report() {
		return this.reports.create(Recommendations.blocked(), true).token();
	}

}
