package dev.pghaadvisor.web.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.text.Release;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the manual, in the repository and as the advisor serves it. */
@PagesTest
class ManualPagesTests {

	private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]*)#?([^)]*)\\)");

	@Autowired
	private MockMvcTester mvc;

	private static List<Path> pages() throws IOException {
		try (Stream<Path> files = Files.list(Path.of("docs"))) {
			return Stream.concat(Stream.of(Path.of("README.md")), files.filter(Files::isRegularFile)).toList();
		}
	}

	@Test
	void everyLinkHasItsFileAndHeading() throws IOException {
		for (Path page : pages()) {
			for (MatchResult link : LINK.matcher(Files.readString(page)).results().toList()) {
				Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
				assertThat(target).as(page + link.group()).exists();
				if (!link.group(2).isEmpty()) {
					assertThat(Files.readAllLines(target)
						.stream()
						.filter((line) -> line.startsWith("#"))
						.map((line) -> line.replaceAll("^#+ |[^\\w -]", "").replace(' ', '-').toLowerCase(Locale.ROOT)))
						.as(page + link.group())
						.contains(link.group(2));
				}
			}
		}
	}

	@Test
	void thePagesLinkToTheGuideInTheJarAndNameTheRelease() {
		assertThat(this.mvc.get().uri("/")).bodyText()
			.contains("href=\"/manual/guide.md\"")
			.containsPattern("Release 20\\d\\d");
		assertThat(this.mvc.get().uri("/manual/guide.md")).hasStatusOk()
			.bodyText()
			.contains("1. Answer", "src=\"images/advice.png\"");
		assertThat(this.mvc.get().uri("/manual/images/advice.png")).hasStatusOk().hasContentType("image/png");
		assertThat(this.mvc.get().uri("/manual/limits.md")).bodyText()
			.contains("href=\"support.md\">The support table")
			.doesNotContain("../src");
		assertThat(this.mvc.get().uri("/manual/support.md")).hasStatusOk()
			.bodyText()
			.contains("<td>Fail over</td>", "href=\"limits.md\">Limits", "href=\"results.md\">The results");
		assertThat(this.mvc.get().uri("/manual/results.md")).hasStatusOk()
			.bodyText()
			.doesNotContain("href=\"../", "&lt;br");
		assertThat(this.mvc.get().uri("/manual/missing.md")).hasStatus(404);
	}

	@Test
	void theManualsOwnAddressLeadsToTheGuide() {
		assertThat(this.mvc.get().uri("/manual")).hasRedirectedUrl("/manual/guide.md");
		assertThat(this.mvc.get().uri("/manual/")).hasRedirectedUrl("/manual/guide.md");
	}

	@Test
	void aTabIsNamedAfterItsPage() throws Exception {
		assertThat(served("backups.md")).contains("<title>Backups · Manual · PG HA Advisor</title>");
		assertThat(served("results.md")).contains("<title>Lab results · Manual · PG HA Advisor</title>");
		assertThat(served("benchmark.md")).doesNotContain("BenchmarkIT writes");
	}

	@Test
	void onlyTheGermanSiteSaysThatTheManualIsEnglish() throws Exception {
		assertThat(this.mvc.get().uri("/manual/guide.md").header("Accept-Language", "de")).bodyText()
			.contains("Das Handbuch gibt es nur auf Englisch.");
		assertThat(served("guide.md")).doesNotContain("only available in English");
	}

	@Test
	void noPageHasAnAnchorThatWouldShowAsText() throws IOException {
		assertThat(pages()).allSatisfy((page) -> assertThat(page).content().doesNotContain("<a "));
	}

	@Test
	void theChangelogStartsWithThisReleaseAndGoesBack() throws IOException {
		List<String> releases = find("(?m)^## (20[\\d.]+)$", Files.readString(Path.of("docs/upgrade.md")));
		assertThat(releases).startsWith(Release.NAME)
			.endsWith("2026.12")
			.map((release) -> Stream.of(release.split("[.]")).mapToInt(Integer::parseInt).toArray())
			.isSortedAccordingTo((first, second) -> Arrays.compare(second, first));
	}

	@Test
	void theReadmeListsThePagesAsTheSideListDoes() throws Exception {
		String readme = Files.readString(Path.of("README.md"));
		List<String> listed = find("(?m)^\\| \\[?([^]|]+?)(?:]| \\|)", readme.substring(readme.indexOf("## Manual")));
		assertThat(find("(?:id=\"group-\\w+\"|<li><a [^>]*/manual/)[^>]*>([^<]+)<", served("guide.md"))).isNotEmpty()
			.isEqualTo(listed);
	}

	private String served(String page) throws Exception {
		return this.mvc.get().uri("/manual/" + page).exchange().getResponse().getContentAsString();
	}

	private static List<String> find(String pattern, String text) {
		return Pattern.compile(pattern).matcher(text).results().map((match) -> match.group(1)).toList();
	}

	@Test
	void theContentsListEveryPage() throws IOException {
		assertThat(this.mvc.get().uri("/manual/upgrade.md")).bodyText()
			.contains(pages().stream().skip(1).map((page) -> "href=\"/manual/" + page.getFileName()).toList());
	}

	@Test
	void aPageListsItsSectionsBelowItsTitle() {
		assertThat(this.mvc.get().uri("/manual/forecast.md")).bodyText()
			.containsSubsequence("<h2>Forecasts</h2>", "<a href=\"#hardware\">Hardware</a>", "The advisor predicts",
					"<h3 id=\"hardware\">");
	}

}
