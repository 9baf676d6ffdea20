package dev.pghaadvisor.web;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ReducedMotion;
import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.input.GivenAnswers;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests the replay, and how the answer fits on a phone and on paper. */
@Exhaustive
class ReplayIT extends BrowserTest {

	private static final String SHOWN = ".stage:not([hidden]) ";

	@Autowired
	private Advisor advisor;

	@Test
	void oneControlPlaysBothDesigns() {
		Page page = open(desktop());
		page.navigate("/evidence");
		page.locator(".player input").fill("10");
		assertThat(page.locator(".clock")).hasText("10 s");
		assertThat(page.locator(SHOWN + ".leader")).hasCount(0);
		assertThat(page.locator(SHOWN + ".vip")).hasCount(1);
		page.press(".player button", "Enter");
		page.locator(".replay:not(.unfinished)").waitFor();
		assertThat(page.locator(SHOWN + ".leader")).hasCount(2);
		assertThat(page.locator(SHOWN + ".vip")).hasCount(2);
	}

	@Test
	void isAStillTimelineWithoutScriptsOrMotion() {
		for (var options : List.of(desktop().setJavaScriptEnabled(false),
				desktop().setReducedMotion(ReducedMotion.REDUCE))) {
			Page page = open(options);
			page.navigate("/evidence");
			assertThat(page.locator(".player")).isHidden();
			assertThat(page.innerText(".replay")).containsSubsequence("loses power", "leads", "still waiting");
		}
	}

	@Test
	void aPhoneHasTheMainActionOnItsFirstScreen() {
		Page page = open(phone());
		for (String address : List.of("/", "/advice", "/advice?criticality=lab")) {
			page.navigate(address);
			var button = page.locator("main [role=button]").first().boundingBox();
			assertThat(button.y + button.height).as(address).isLessThan(page.viewportSize().height);
		}
	}

	@Test
	void aReportPrintsOnFourPagesAtMost() {
		Page page = open(desktop());
		List<String> addresses = new ArrayList<>(List.of("/advice?network=aws&existing-data=other",
				"/advice?criticality=revenue&sites=distant&read-scaling=now"));
		this.advisor.ruleBook()
			.presets()
			.forEach((preset) -> addresses.add(GivenAnswers.link("/advice", preset.answers())));
		addresses.forEach((address) -> {
			page.navigate(address);
			shareFromHere(page);
			page.waitForURL("**/r/*");
			String pdf = new String(page.pdf(new Page.PdfOptions().setFormat("A4")), StandardCharsets.ISO_8859_1);
			assertThat(Pattern.compile("/Type /Page\\b").matcher(pdf).results().count()).as(address).isBetween(2L, 4L);
		});
	}

}
