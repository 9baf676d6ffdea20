package dev.pghaadvisor.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Locale;

import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.document.Brief;
import dev.pghaadvisor.report.earlier.EarlierPage;
import dev.pghaadvisor.report.earlier.EarlierReports;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.util.HtmlUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that reports stored by earlier versions can still be read. Never regenerate the
 * fixtures. A version that can't read the fixtures would lose users' reports.
 */
@SpringBootTest(classes = StoreOnly.class, webEnvironment = WebEnvironment.NONE,
		properties = "spring.datasource.url=jdbc:h2:mem:reports")
class StoredSchemasTests {

	@Autowired
	private Reports reports;

	@Autowired
	private ReportWriter writer;

	@Autowired
	private JdbcClient database;

	@Test
	void schemaOneIsReadAndShown() {
		StoredReport report = stored("1");
		assertThat(report.view().schema()).isEqualTo(1);
		assertThat(report.view().headline()).isEqualTo("The simple design fits");
		assertThat(report.view().drawing().entry()).isEqualTo(Message.of("drawn.entry.vip", "192.0.2.100"));
		assertThat(report.view().settings()).isNotEmpty();
		assertThat(report.view().sides()).allSatisfy((side) -> assertThat(side.measured()).isEmpty());
		assertThat(new String(this.writer.html(report.view()))).contains("The simple design fits", "<svg")
			.doesNotContain("Measured");
		assertThat(this.writer.isOutdated(report.rulesVersion(), report.generatorVersion())).isTrue();
	}

	@Test
	void schemaTwoIsReadAndShownWithMeasurements() {
		StoredReport report = stored("2");
		assertThat(report.view().schema()).isEqualTo(2);
		assertThat(report.view().sides().get(0).measured()).hasSize(5);
		assertThat(new String(this.writer.html(report.view()))).contains("The simple design fits", "Measured",
				"No acknowledged write was lost");
	}

	/** A report keeps its text, even if fields were added later. */
	@ParameterizedTest
	@ValueSource(strings = { "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13", "14", "15" })
	void laterSchemasAreReadAndShown(String schema) {
		ReportView view = stored(schema).view();
		assertThat(view.schema()).isEqualTo(Integer.parseInt(schema));
		assertThat(HtmlUtils.htmlUnescape(new String(this.writer.html(view), StandardCharsets.UTF_8))).contains(
				view.headline(), view.warnings().get(0).message(),
				new EarlierPage(view).inOnePiece() ? view.sizes().get(0).name() : "report-details.md",
				view.machines().get(0).name(), "<svg");
		assertThat(view.drawing().machines()).containsAll(view.machines());
		assertThat(view.tiles()).hasSize(schema.equals("3") ? 0 : (view.schema() < 11) ? 4 : 6);
	}

	@Test
	void schemaSixteenShowsItsOwnVerdictReasonsAndDrawing() {
		ReportView view = stored("16").view();
		String page = HtmlUtils.htmlUnescape(new String(this.writer.html(view), StandardCharsets.UTF_8));
		assertThat(page.replace("\u00a0", " ").replaceAll("</?span[^>]*>", "")).contains(view.opening().toString(),
				view.designReasons().topics().get(0).consequence(), view.drawing().backups().english());
	}

	@Test
	void schemaSeventeenShowsItsOffersAndCountsADefaultThatWasGivenUp() {
		assertThat(new String(this.writer.html(stored("17").view()), StandardCharsets.UTF_8))
			.contains("Asynchronous replication is faster", "gives up 1 of our defaults");
	}

	@Test
	void schemaEighteenShowsEachOfferOnceWithItsCosts() {
		assertThat(new String(this.writer.html(stored("18").view()), StandardCharsets.UTF_8))
			.containsOnlyOnce("Put a witness in a third site")
			.contains("In return:", "Not met")
			.doesNotContain("Add a small witness");
	}

	@Test
	void schemaNineteenShowsTheFailuresThatNeedAPerson() {
		assertThat(new String(this.writer.html(stored("19").view()), StandardCharsets.UTF_8))
			.containsSubsequence("You switch over", "(measured)", "Someone must act if", "the time to find help");
	}

	@Test
	void aReportShowsTheReplayThatWasStoredWithIt() {
		String json = fixture("schema-13.json").replaceFirst("\"recorded\": ?\"[\\d-]+\"",
				"\"recorded\":\"2001-02-03\"");
		assertThat(this.writer.html(EarlierReports.read(json))).asString(StandardCharsets.UTF_8).contains("2001-02-03");
	}

	@Test
	void factsAreRecoveredFromTheSentencesOfSchemaEight() {
		ReportView view = EarlierReports.read(fixture("schema-8.json"));

		assertThat(view.facts().vip()).isEqualTo("192.0.2.100");
		assertThat(view.facts().hardware()).singleElement().asString().contains("GB of RAM");
		assertThat(new Brief(view).pros()).isNotEmpty().allMatch((reason) -> reason.design().equals(view.design()));
	}

	@Test
	void aMissedRequirementHasItsKeySinceSchemaTwelve() {
		assertThat(firstWarning("schema-11.json").headline().key()).isEqualTo("rule.rto-not-met.message");
		assertThat(firstWarning("schema-12.json").headline().in(Locale.GERMAN).orElseThrow())
			.contains("Ihre Grenze ist 30 s.");
	}

	private static ReportView.Notice firstWarning(String name) {
		return EarlierReports.read(fixture(name)).warnings().get(0);
	}

	private StoredReport stored(String schema) {
		String token = (schema + "x").repeat(22).substring(0, 22);
		this.database
			.sql("""
					insert into report (token, deletion_sha256, created, deleted, rules_version, generator_version, answers,
					inventory, snapshot, artifact_sha256) values (?, 'none', ?, false, 'aaaa', '0.1.0', ?, null, ?, null)""")
			.params(token, Timestamp.from(Instant.EPOCH), "{\"criticality\":\"internal\"}",
					fixture("schema-" + schema + ".json"))
			.update();
		return ((Lookup.Found) this.reports.find(token)).report();
	}

	private static String fixture(String name) {
		try {
			return Files.readString(Path.of("src/test/resources/stored", name));
		}
		catch (IOException ex) {
			throw new UncheckedIOException("No fixture " + name, ex);
		}
	}

}
