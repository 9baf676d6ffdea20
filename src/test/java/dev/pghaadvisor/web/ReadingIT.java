package dev.pghaadvisor.web;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.Media;
import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.input.GivenAnswers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.pghaadvisor.web.wizard.LiveWizard.SIMPLE_SO_FAR;
import static dev.pghaadvisor.web.wizard.LiveWizard.answer;
import static dev.pghaadvisor.web.wizard.LiveWizard.changed;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests what a reader sees first, and how they get to the rest. */
@Exhaustive
class ReadingIT extends BrowserTest {

	@Autowired
	private Advisor advisor;

	@Test
	void theFirstScreenHoldsTheVerdictAndItsButtons() {
		Page page = open(desktop().setViewportSize(1440, 900));
		Map<String, Map<String, String>> cases = new TreeMap<>();
		this.advisor.ruleBook().situations().forEach((situation) -> cases.put(situation.id(), situation.answers()));
		this.advisor.ruleBook().presets().forEach((preset) -> cases.put(preset.title(), preset.answers()));
		assertThat(cases).isNotEmpty().allSatisfy((name, answers) -> {
			page.navigate(GivenAnswers.link("/advice", answers));
			assertThat(page.locator("#get-files, #share").allInnerTexts()).isIn(List.of("Get the files", "Share"),
					List.of("Share"));
			var button = page.locator("#share").boundingBox();
			assertThat(button.y + button.height).as(name).isLessThanOrEqualTo(900);
		});
	}

	@Test
	void theFirstScreenHoldsTheFiguresAndLeadsToTheCards() {
		Page page = open(desktop().setViewportSize(1440, 900));
		page.navigate("/advice");
		for (String part : List.of("#verdict", "#why", ".tiles", "#simple-or-full")) {
			assertThat(page.locator(part)).isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
		}
		assertThat(page.locator(".proposal .offer")).hasCount(0);
	}

	@ParameterizedTest
	@ValueSource(strings = { "en", "de" })
	void aPhoneHasTheWholeReasonAboveTheButtons(String language) {
		Page page = open(phone().setLocale(language));
		page.navigate("/advice");
		var reason = page.locator("#why").boundingBox();
		assertThat(reason.y + reason.height).isLessThan(page.locator(".actions.next").boundingBox().y);
	}

	@Test
	void theReplayOpensInPlaceWithoutJavaScript() {
		Page page = open(desktop().setJavaScriptEnabled(false));
		page.navigate("/advice");
		assertThat(page.locator(".replay")).isHidden();
		page.press("#replay > summary", "Enter");
		assertThat(page.locator(".comparison .replay")).isVisible();
	}

	@Test
	void theDetailsShowOneTopicKeepTheirFormAndPrintWhole() {
		Page page = open(desktop().setJavaScriptEnabled(false));
		page.navigate("/advice/details");
		Locator topics = page.locator(".appendix > section > h2:visible");
		for (Locator link : page.locator(".chips a").all()) {
			link.click();
			assertThat(topics).hasId(link.getAttribute("href").substring(1));
			assertThat(link).isInViewport();
		}
		page.click(".chips [href='#year']");
		page.click(".assume summary");
		page.fill("#assume-disk-full-minutes", "2 h");
		page.press("#assume-disk-full-minutes", "Enter");
		assertThat(page.locator("#assume-disk-full-minutes")).hasValue("120");
		assertThat(topics).hasId("year");
		page.click(".assume .fix");
		assertThat(page.locator("#assume-disk-full-minutes")).hasValue("");
		assertThat(topics).hasId("year");
		page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
		assertThat(topics).hasCount(page.locator(".chips a").count());
	}

	@Test
	void thePanelKeepsItsSentenceAndFiguresInViewOnASmallLaptop() {
		for (String language : List.of("en", "de")) {
			Page page = open(desktop().setViewportSize(1366, 650).setLocale(language));
			page.navigate("/advisor");
			for (String option : List.of("criticality-lab", "rpo-zero", "sites-two", "hosts-one")) {
				answer(page, option);
				assertThat(page.locator("#changed .said, #result .tiles .value").all()).hasSizeGreaterThanOrEqualTo(5)
					.allSatisfy((part) -> assertThat(part)
						.isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(0.99)));
			}
		}
	}

	@Test
	void risksUnfoldByKeyboardWithoutJavaScript() {
		Page page = open(desktop().setJavaScriptEnabled(false));
		page.navigate("/advice");
		assertThat(page.innerText(".drawing")).containsSubsequence("Leader", "pg1", "Replica", "pg2")
			.doesNotContain("Failed");

		assertThat(page.locator(".main-risks p").first()).isHidden();
		page.locator(".main-risks summary").first().press("Enter");
		assertThat(page.locator(".main-risks p").first()).isVisible();
		assertThat(page.isVisible("#if-switchover")).isTrue();
	}

	@Test
	void readersGetTheAnswerFirstAndTheAuthorGetsTheLinkFirst() {
		Page author = open(desktop());
		author.navigate("/advice/hosts?replication=by-need&backups=none&monitoring=none");
		author.evaluate("() => document.querySelector('[name=madeBy]').value = 'Platform team'");
		create(author);
		author.waitForURL("**/r/*");
		assertThat(author.innerText("body")).containsSubsequence("Share this link", "We recommend");
		Page reader = open(desktop());
		reader.navigate(author.url());
		assertThat(reader.innerText("body"))
			.containsSubsequence("with Ansible", "Menu", "Proposed by: Platform team", "Created on",
					"We recommend the full design", "Debian 13", "Simple or full?", "What the machines buy",
					"What to order", "Why this design", "Someone must act if", "Risks", "Open decisions", "Terms",
					"Share this link")
			.containsOnlyOnce("Share this link");
		reader.setViewportSize(360, 740);
		for (String part : List.of("#verdict", "#why", "[data-tile=outage] .value")) {
			assertThat(reader.locator(part)).isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "criticality=business", "rpo=zero&sites=two&team=none", "reporting=replica",
			"hosts=one&read-scaling=now" })
	void paperHasAllOfAnOfferOrNothingAndRepeatsNoSentence(String answers) {
		Page page = open(desktop());
		page.navigate("/advice?" + answers);
		page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
		assertThat(page.locator(".offer:visible").all()).isNotEmpty()
			.allSatisfy((offer) -> assertThat(offer.innerText()).isEqualToIgnoringWhitespace(offer.textContent()));
		// Several options can miss the same requirement.
		page.evaluate("() => document.querySelector('.ladder').remove()");
		assertThat(page.innerText("main").split("(?<=[.]) |[\\n\\t]")).filteredOn((sentence) -> sentence.endsWith("."))
			.doesNotHaveDuplicates();
	}

	@Test
	void theWholePageKeepsItsTopicsInViewAndEveryOptionIsExplained() {
		Page page = open(desktop());
		page.navigate("/advisor?step=all");
		assertThat(page.locator("#criticality-lab-means")).isVisible();
		assertThat(page.locator(".topics [aria-current]")).hasText("Workload");
		page.locator("#team-dba-on-call").scrollIntoViewIfNeeded();
		assertThat(page.locator(".topics")).isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
		assertThat(page.locator(".topics [aria-current]")).hasText("Your environment");
	}

	@Test
	void theRequiredFieldsAndTheDownloadsFitOneScreen() {
		Page page = open(desktop().setViewportSize(1440, 900));
		page.navigate("/advice/hosts");

		assertThat(page.locator("[aria-required]:visible")).hasCount(5);
		page.locator("[aria-required]:visible, #applicationCidrs, .take > button")
			.all()
			.forEach((one) -> assertThat(one).isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1)));
	}

	@Test
	void aPhoneShowsTheButtonOfShare() {
		Page page = open(phone());
		page.navigate("/advice");
		page.click("#share");
		assertThat(page.locator("#sharing > .card").evaluate("card => card.scrollHeight - card.clientHeight"))
			.isEqualTo(0);
		page.navigate("/advice/hosts");
		page.fill("#hosts-0-address", "10.8.0.11");
		page.click("#share");
		assertThat(page.locator("#create")).isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
	}

	@Test
	void theDownloadsStayInViewAndShowTheirCommands() {
		Page page = withClipboard();
		page.navigate("/advice/hosts?platform=debian-12");
		page.locator("#optional").scrollIntoViewIfNeeded();
		for (String id : List.of("#copy-file", "#zip-full", "#zip-configs", "#sharing")) {
			assertThat(page.locator(id)).isInViewport();
		}
		assertThat(page.locator("#download")).containsText("For Debian 12 and PostgreSQL 15");
		page.waitForDownload(() -> page.click("#zip-configs"));
		assertThat(page.locator("#install-configs")).isInViewport();
		assertThat(copy(page.locator("#install-configs .command").last())).isEqualTo("sh install.sh finish");
		page.click("#change-platform");
		assertThat(page.locator("#platform-debian-12")).isInViewport();
	}

	@Test
	void commandsAndFilesCanBeCopied() {
		Page page = withClipboard();
		page.navigate("/advice/files/README.md");
		assertThat(copy(page.locator(".command").first())).isEqualTo("sh prepare.sh");
		assertThat(copy(page.locator(".elsewhere"))).isEqualTo(page.request().get("/advice/raw/README.md").text());
	}

	@Test
	void aPhoneShowsOneLineThatOpensThePanel() {
		Page page = open(phone());
		page.navigate(SIMPLE_SO_FAR);
		page.locator("#read-scaling-now").click();
		assertThat(changed(page)).containsText("leads to the full design");
		assertThat(page.locator(".bar")).isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
		assertThat(page.locator(".bar")).hasText("Full, with HAProxy · 4 machines");
		assertThat(page.locator("#result .drawing")).isHidden();
		assertThat(page.locator(".bar").boundingBox().height).isLessThan(50);
		assertThat((int) page.evaluate("() => document.documentElement.scrollWidth")).isLessThanOrEqualTo(360);
		page.click(".bar summary");
		assertThat(page.locator("#result .drawing")).isInViewport();
		page.click(".bar summary");
		page.locator("#routing-advanced").focus();
		double bottom = page.locator("#routing-advanced").boundingBox().y;
		assertThat(bottom).as("the bar doesn't cover the focused element")
			.isLessThan(page.locator(".bar").boundingBox().y);
	}

	@ParameterizedTest
	@ValueSource(strings = { "light", "dark" })
	void hasNoAccessibilityViolationsAfterAnAnswer(String theme) {
		for (boolean narrow : List.of(false, true)) {
			var options = narrow ? phone() : desktop();
			Page page = open(theme.equals("dark") ? dark(options) : options);
			page.navigate(SIMPLE_SO_FAR);
			answer(page, "read-scaling-now");
			assertThat(changed(page)).containsText("leads to the full design");
			page.waitForTimeout(600);
			picture(page, "answered-" + theme + (narrow ? "-phone" : ""));
			assertThat(Axe.violations(page)).isEmpty();
			page.navigate("/");
			picture(page, "presets-" + theme + (narrow ? "-phone" : ""));
			assertThat(Axe.violations(page)).isEmpty();
			assertThat((int) page.evaluate("() => document.documentElement.scrollWidth"))
				.isLessThanOrEqualTo(narrow ? 360 : 1280);
		}
	}

	@Test
	void printsTheWholeResultInPlace() {
		Page page = open(phone());
		page.navigate(SIMPLE_SO_FAR);
		page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
		for (int width : List.of(718, 1280)) {
			page.setViewportSize(width, 600);
			assertThat(page.evaluate("() => getComputedStyle(document.querySelector('#panel')).position"))
				.isEqualTo("static");
			assertThat(page.evaluate(
					"() => document.querySelector('#panel').scrollHeight - document.querySelector('#panel').clientHeight"))
				.as("cut off at " + width)
				.isEqualTo(0);
			assertThat(page.locator("#result .drawing")).isVisible();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "network=aws", "sites=two", "criticality=mission-critical&workload=large&sites=two" })
	void theFirstPrintedPageHoldsTheDecision(String answers) {
		// A4 within the margins of report.css, in CSS pixels.
		Page page = open(desktop().setViewportSize(688, 1016));
		page.navigate("/advice?" + answers);
		shareFromHere(page);
		page.waitForURL("**/r/*");
		page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
		var cards = page.locator(".cards").boundingBox();
		assertThat(cards.y + cards.height).isLessThan(1016);
		assertThat(page.locator("summary:has(#steps) + ol")).isVisible();
	}

	private Page withClipboard() {
		return open(desktop().setPermissions(List.of("clipboard-read", "clipboard-write")));
	}

	private static String copy(Locator place) {
		place.locator("button").click();
		place.locator("button").getByText("Copied").waitFor();
		return (String) place.page().evaluate("() => navigator.clipboard.readText()");
	}

}
