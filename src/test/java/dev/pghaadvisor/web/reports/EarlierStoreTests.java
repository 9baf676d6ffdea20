package dev.pghaadvisor.web.reports;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

import dev.pghaadvisor.store.Deletion;
import dev.pghaadvisor.store.Reports;
import dev.pghaadvisor.store.StoredFiles;
import dev.pghaadvisor.store.StoredReport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.boot.webmvc.test.autoconfigure.MockMvcPrint;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.util.HtmlUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that a store from the first release opens intact. Never regenerate the fixture.
 * Existing stores reject any change to a released migration, even to a comment.
 */
@SpringBootTest(properties = "advisor.limits.enabled=false")
@AutoConfigureMockMvc(print = MockMvcPrint.NONE)
@DirtiesContext
class EarlierStoreTests {

	private static final String WITH_FILES = "pOpW9zuJYCnciDWmslsh3Q";

	private static final String WITHOUT_DESIGN = "7uPuBbplWyQiiiuM6S6-gQ";

	@TempDir
	static Path folder;

	@Autowired
	private Reports reports;

	@Autowired
	private MockMvcTester mvc;

	@DynamicPropertySource
	static void store(DynamicPropertyRegistry registry) throws IOException {
		try (InputStream stored = new GZIPInputStream(
				Files.newInputStream(Path.of("src/test/resources/stored/store-first-release.mv.db.gz")))) {
			Files.copy(stored, folder.resolve("advisor.mv.db"));
		}
		registry.add("advisor.data", () -> folder.resolve("advisor").toString());
	}

	@Test
	void anOldReportShowsTheDocumentInItsZipInEveryLanguage() {
		StoredReport report = FoundReport.of(this.reports.find(WITH_FILES));
		StoredFiles files = this.reports.files(report);
		String document = files.text("report.html").orElseThrow();

		assertThat(report.inventory()).containsEntry("cluster", "tickets");
		assertThat(files.text("hosts/db1/etc/patroni/config.yml").orElseThrow()).contains("scope: \"tickets\"");
		assertThat(this.mvc.get().uri("/r/" + WITH_FILES).header("Accept-Language", "de")).hasStatusOk()
			.bodyText()
			.contains(new StoredPage(document).body(), "<html lang=\"en\">", "id=\"shared\" lang=\"de\"", "<time");
		assertThat(this.mvc.get().uri("/r/" + WITH_FILES + "/report.html")).body()
			.isEqualTo(document.getBytes(StandardCharsets.UTF_8));
	}

	@Test
	void aReportWithoutADesignShowsAllItsText() throws IOException {
		JsonNode stored = FoundReport.of(this.reports.find(WITHOUT_DESIGN)).snapshot().json();
		String page = HtmlUtils
			.htmlUnescape(this.mvc.get().uri("/r/" + WITHOUT_DESIGN).exchange().getResponse().getContentAsString());

		assertThat(stored.path("warnings")).isNotEmpty()
			.allSatisfy((warning) -> assertThat(page).contains(warning.path("message").asString(),
					warning.path("because").asString()));
		assertThat(stored.path("missing")).isNotEmpty()
			.allSatisfy((sentence) -> assertThat(page).contains(sentence.asString()));
		assertThat(this.reports.delete(WITHOUT_DESIGN, "x".repeat(22))).isEqualTo(Deletion.REFUSED);
	}

	@Test
	void theApiReturnsWhatWasStored() throws IOException {
		JsonNode answer = JsonMapper.shared()
			.readTree(this.mvc.get()
				.uri("/api/v1/reports/" + WITH_FILES)
				.exchange()
				.getResponse()
				.getContentAsByteArray());

		assertThat(answer.at("/report/schema").asInt()).isEqualTo(2);
		assertThat(answer.path("report").has("decision")).isFalse();
	}

}
