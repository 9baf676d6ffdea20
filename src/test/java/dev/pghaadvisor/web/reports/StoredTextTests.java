package dev.pghaadvisor.web.reports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.bundle.Sha256;
import dev.pghaadvisor.report.GeneratorVersion;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that stored reports show the words that their release showed. The checksums come
 * from the last commit that wrote each layout, and never change.
 */
@PagesTest
class StoredTextTests {

	private static final Path STORED = Path.of("src/test/resources/stored");

	@Autowired
	private MockMvcTester mvc;

	@Autowired
	private JdbcClient database;

	@Autowired
	private Advisor advisor;

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18 })
	void aReportAndItsDetailsKeepTheirTextInBothLanguages(int schema) throws IOException {
		String token = (schema + "t").repeat(22).substring(0, 22);
		this.database.sql(
				"insert into report (token, deletion_sha256, created, deleted, rules_version, generator_version, answers, snapshot) "
						+ "values (?, 'none', current_timestamp, false, ?, ?, '{}', ?)")
			.params(token, this.advisor.ruleBook().version(), GeneratorVersion.current(),
					Files.readString(STORED.resolve("schema-" + schema + ".json")))
			.update();
		StringBuilder text = new StringBuilder();
		for (String language : List.of("en", "de")) {
			text.append(text("/r/" + token, language)).append(text("/r/" + token + "/details", language));
		}
		Path shown = Files.writeString(
				Files.createDirectories(Path.of("target/stored-text")).resolve("schema-" + schema + ".txt"), text);
		assertThat(Files.readAllLines(STORED.resolve("text.sha256")))
			.as("compare %s with that of an earlier commit", shown)
			.contains(Sha256.hex(Files.readAllBytes(shown)) + "  " + shown.getFileName());
	}

	private String text(String path, String language) throws IOException {
		String page = this.mvc.get()
			.uri(path)
			.header("Accept-Language", language)
			.exchange()
			.getResponse()
			.getContentAsString();
		return page.substring(page.indexOf("<div class=\"report\"")).split("<section class=\"share|</main>")[0]
			.replaceAll("(?:\\s|<[^>]*+>)++", " ")
			.replace(". ", ".\n");
	}

}
