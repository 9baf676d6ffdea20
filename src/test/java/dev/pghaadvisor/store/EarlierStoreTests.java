package dev.pghaadvisor.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.change.Reevaluation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.web.util.HtmlUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that a store from the first release opens intact. Never regenerate the fixture.
 * Existing stores reject any change to a released migration, even to a comment.
 */
@SpringBootTest(classes = StoreOnly.class, webEnvironment = WebEnvironment.NONE)
class EarlierStoreTests {

	private static final String WITH_FILES = "pOpW9zuJYCnciDWmslsh3Q";

	private static final String WITHOUT_DESIGN = "7uPuBbplWyQiiiuM6S6-gQ";

	@TempDir
	static Path folder;

	@Autowired
	private Reports reports;

	@Autowired
	private ReportWriter writer;

	@DynamicPropertySource
	static void store(DynamicPropertyRegistry registry) throws IOException {
		try (InputStream stored = new GZIPInputStream(
				Files.newInputStream(Path.of("src/test/resources/stored/store-first-release.mv.db.gz")))) {
			Files.copy(stored, folder.resolve("advisor.mv.db"));
		}
		registry.add("advisor.data", () -> folder.resolve("advisor").toString());
	}

	@Test
	void anOldReportStillHasItsFiles() {
		StoredReport report = found(WITH_FILES);
		assertThat(report.view().headline()).isEqualTo("The simple design fits");
		assertThat(report.inventory()).containsEntry("cluster", "tickets");
		assertThat(new String(this.reports.files(report).byPath().get("hosts/db1/etc/patroni/config.yml"),
				StandardCharsets.UTF_8))
			.contains("scope: \"tickets\"");
		assertThat(Reevaluation.of(this.writer, this.reports.earlier(report)).differences()).isNotEmpty();
	}

	@Test
	void aReportWithoutADesignShowsAllItsText() {
		StoredReport report = found(WITHOUT_DESIGN);
		String page = HtmlUtils.htmlUnescape(new String(this.writer.html(report.view()), StandardCharsets.UTF_8));
		assertThat(report.view().warnings()).isNotEmpty()
			.allSatisfy((warning) -> assertThat(page).contains(warning.message(), warning.because()));
		assertThat(report.view().missing()).isNotEmpty().allSatisfy((sentence) -> assertThat(page).contains(sentence));
		assertThat(this.reports.delete(WITHOUT_DESIGN, "x".repeat(22))).isEqualTo(Deletion.REFUSED);
	}

	private StoredReport found(String token) {
		assertThat(this.reports.find(token)).isInstanceOf(Lookup.Found.class);
		return ((Lookup.Found) this.reports.find(token)).report();
	}

}
