package dev.pghaadvisor.web.wizard;

import java.nio.charset.StandardCharsets;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.Forms;
import dev.pghaadvisor.web.PagesTest;
import dev.pghaadvisor.web.input.PostedForm;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.util.HtmlUtils;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Follows the database's size from the wizard to the report. */
@PagesTest
@Exhaustive
class DatabaseSizeTests {

	@Autowired
	private MockMvcTester mvc;

	@Test
	void aTypedSizeReachesTheOrderTheLinksAndTheReport() {
		assertThat(this.mvc.get().uri("/advice").param("databaseSizeGb", " 1,5 TB"))
			.hasRedirectedUrl("/advice?databaseSizeGb=1536");
		assertThat(this.mvc.get().uri("/advice?databaseSizeGb=1536")).bodyText()
			.contains("4090\u00a0GB of disk", "name=\"databaseSizeGb\" value=\"1536\"")
			.containsPattern("name=\"instead\" value=\"[^\"]*&amp;databaseSizeGb=1536");
		String report = Forms.create(this.mvc, "databaseSizeGb", "1536").getResponse().getHeader("Location");
		assertThat(this.mvc.get().uri(report)).bodyText()
			.contains("for your 1536\u00a0GB of data")
			.containsSubsequence("formaction=\"/advisor\"", "name=\"databaseSizeGb\" value=\"1536\"");
		assertThat(this.mvc.get().uri(report + "/details")).bodyText().contains("You entered 1536\u00a0GB.");
	}

	@Test
	void aLoadedFileKeepsItsSize() {
		String file = "answers: {}\ninventory: { databaseSizeGb: 1433 }\n";
		assertThat(this.mvc.post()
			.uri("/advice")
			.multipart()
			.file("file", file.getBytes(StandardCharsets.UTF_8))
			.with(SecurityMockMvcRequestPostProcessors.csrf())).bodyText()
			.containsPattern("(?s)id=\"hosts\".*name=\"databaseSizeGb\" value=\"1433\"");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "1,5 | 2", "1.1 | 2", "500 MB | 1", "2 TB | 2048" })
	void aSizeIsRoundedUpAndReplacesTheRange(String typed, int gigabytes) {
		assertThat(this.mvc.get().uri("/advice?workload=medium").param("databaseSizeGb", typed))
			.hasRedirectedUrl("/advice?databaseSizeGb=" + gigabytes);
		assertThat(this.mvc.get().uri("/advice/raw/answers.yaml").param("databaseSizeGb", typed)).bodyText()
			.contains("databaseSizeGb: " + gigabytes + "\n");
	}

	@ParameterizedTest
	@CsvSource({ "'', small", "workload=medium, medium", "databaseSizeGb=900, large", "size=simple-3, medium" })
	void onlyANewLabWithoutASizeIsSmall(String query, String size) {
		assertThat(this.mvc.get().uri("/advice/raw/answers.yaml?criticality=lab&" + query)).bodyText()
			.contains("workload: " + size);
	}

	@Test
	void aLabsPagesSuggestTheSmallestSizeAndNoInstaller() {
		assertThat(this.mvc.get().uri("/advisor?step=all&criticality=lab")).bodyText().contains("Suggested: Up to 50");
		assertThat(this.mvc.get().uri("/advice?criticality=lab")).bodyText()
			.contains("155\u00a0GB of disk", HtmlUtils.htmlEscape(said("step.unpack"), "UTF-8"))
			.doesNotContain("ansible-playbook");
	}

	@Test
	void anEmptyFieldIsNoSize() {
		assertThat(this.mvc.get().uri("/advice?databaseSizeGb=")).hasRedirectedUrl("/advice");
	}

	@Test
	void aWrongSizeStaysInItsFieldWithItsError() {
		assertThat(this.mvc.get().uri("/advisor?databaseSizeGb=huge")).bodyText()
			.containsSubsequence("value=\"huge\" aria-invalid=\"true\" autofocus", "is not a number",
					said("size.ignored"), "</fieldset>")
			.containsOnlyOnce("is not a number");
	}

	@Test
	void aWrongSizeGetsNoRecommendation() {
		assertThat(this.mvc.get().uri("/advice").param("databaseSizeGb", "about 1,5 TB")).hasForwardedUrl("/advisor");
		assertThat(this.mvc.post()
			.uri("/advice")
			.formField(PostedForm.ROWS, "3")
			.formField("databaseSizeGb", "huge")
			.with(SecurityMockMvcRequestPostProcessors.csrf())).hasForwardedUrl("/advisor");
	}

	@ParameterizedTest
	@CsvSource({ "'', 500", "criticality=lab, 50", "workload=large, 1000" })
	void theSizeIsOneFieldWhoseHintHasTheAssumedSize(String query, int gigabytes) {
		assertThat(this.mvc.get().uri("/advisor?" + query)).bodyText()
			.containsPattern("leave it empty, we plan for " + gigabytes + "\\hGB")
			.doesNotContain("id=\"workload-large\"");
		assertThat(this.mvc.get().uri("/advice?" + query)).bodyText()
			.containsPattern("We assumed " + gigabytes + "\\hGB");
	}

	@Test
	void aLinksRangeStaysInTheForm() {
		assertThat(this.mvc.get().uri("/advisor?workload=large")).bodyText()
			.contains("type=\"hidden\" name=\"workload\" value=\"large\"");
	}

}
