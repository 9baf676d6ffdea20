package dev.pghaadvisor.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Checks that people see one report and one verdict, wherever they read them. */
@PagesTest
@Exhaustive
class OneReportTests {

	@Autowired
	private MockMvcTester mvc;

	@ParameterizedTest
	@CsvSource({ "criticality, lab", "hosts, one", "sites, two", "network, aws", "availability, 99.99" })
	void stepTwoTheLinkAndTheFileHaveTheSameSectionsAndVerdict(String question, String option) throws IOException {
		String query = "?" + question + "=" + option + "";
		String step = get("/advice" + query);
		String link = Forms.create(this.mvc, question, option).getResponse().getHeader("Location");
		List<String> headings = all("<h2[^>]*>([^<]*)", step);
		String verdict = headings.get(0);

		assertThat(headings).contains("Why this design", "What to order");
		for (String page : List.of(step, get(link), get(link + "/report.html"))) {
			assertThat(all("<h2[^>]*>([^<]*)", page)).isEqualTo(headings);
			assertThat(page).contains("<title>" + verdict);
			// The risks come from rule files, which have ordinary spaces.
			assertThat(page.substring(page.indexOf("<main"))
				.replaceAll("(?s)<div class=\"risks\">.*?</details>\\s*</div>", ""))
				.doesNotContainPattern("\\d (s|min|h|GB|cores)\\b");
			assertThat(all("<table([^>]*)>", page)).isNotEmpty().allMatch((table) -> table.contains("sheet"));
		}
		assertThat(all("property=\"og:\\w+\" content=\"([^\"]*)", step)).hasSize(2)
			.allMatch((preview) -> preview.startsWith(verdict));
		assertThat(all("<(?:strong class=\"unseen|p class=\"verdict)\">([^<]*)", get("/advisor" + query)))
			.containsExactly(verdict, verdict);
	}

	@Test
	void thePageAfterAnOfferSaysWhatChangedAndCanUndoIt() {
		assertThat(Forms.post(this.mvc, "/advice", "drivers", "single-host", "instead", "/advice?drivers=multi-host"))
			.bodyText()
			.containsSubsequence("id=\"taken\"", "value=\"single-host\"", "from “One host” to “Several hosts”",
					said("effect.design.simple"), "Undo");
	}

	@Test
	void notSureIsOnlyOfferedWhereItDiffersFromTheDefault() throws IOException {
		assertThat(get("/advisor?step=all")).contains("id=\"rpo-not-sure\"").doesNotContain("id=\"team-not-sure\"");
		assertThat(get("/advisor?step=environment&team=not-sure")).containsPattern("id=\"team-not-sure\"[^>]*checked");
	}

	@ParameterizedTest
	@CsvSource({ "criticality=lab, configs full", "criticality=internal, configs full", "sites=two, full configs",
			"platform=rhel-9, configs" })
	void theZipThatSuitsBestComesFirst(String answer, String kinds) throws IOException {
		String page = get("/advice/hosts?" + answer);

		assertThat(all(" id=\"zip-(\\w+)", page)).containsExactly(kinds.split(" "));
	}

	private String get(String address) throws IOException {
		return this.mvc.get().uri(address).exchange().getResponse().getContentAsString(StandardCharsets.UTF_8);
	}

	private static List<String> all(String pattern, String page) {
		return Pattern.compile(pattern).matcher(page).results().map((match) -> match.group(1)).toList();
	}

}
