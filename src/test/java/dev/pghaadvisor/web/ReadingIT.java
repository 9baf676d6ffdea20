package dev.pghaadvisor.web;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.web.input.GivenAnswers;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what a reader sees first, and how they get to the rest. */
class ReadingIT extends BrowserTest {

	private static final Pattern WORD = Pattern.compile("\\S*[\\p{L}\\d]\\S*");

	@Autowired
	private Advisor advisor;

	@Test
	void everyRecommendationHasAtMost300WordsAndOneButtonBeforeTheFirstClick() {
		Page page = open(desktop());
		Map<String, Long> words = new TreeMap<>();
		this.advisor.ruleBook().situations().forEach((situation) -> {
			page.navigate(GivenAnswers.link("/advice", situation.answers()));
			words.put(situation.id(), WORD.matcher(page.innerText("body")).results().count());
			assertThat(page.locator(".answer [role=button]").count()).isOne();
		});
		assertThat(words).isNotEmpty().allSatisfy((id, count) -> assertThat(count).as(id).isBetween(50L, 300L));
	}

	@Test
	void tabsAndTheDiagramWorkByKeyboardWithoutJavaScript() {
		Page page = open(desktop().setJavaScriptEnabled(false));
		page.navigate("/advice");
		assertThat(page.innerText(".drawing")).containsSubsequence("Leader", "pg1", "Replica", "pg2")
			.doesNotContain("Failed");
		page.press(".drawing input", "Space");
		assertThat(page.innerText(".drawing")).containsSubsequence("Failed", "pg1", "Leader", "pg2", "2 of 3 votes");
		page.press("summary:has(#warnings)", "Enter");
		assertThat(page.isVisible(".risks")).isTrue();
		page.press("summary:has(#failures)", "Enter");
		assertThat(page.isVisible(".risks")).isFalse();
		assertThat(page.isVisible(".failures")).isTrue();
	}

	@Test
	void readersGetTheAnswerFirstAndTheAuthorGetsTheFilesFirst() {
		Page author = open(desktop());
		author.navigate("/advice");
		author.evaluate("() => document.querySelector('[name=madeBy]').value = 'Platform team'");
		create(author);
		author.waitForURL("**/r/*");
		assertThat(author.innerText("main")).startsWith("Download the files");
		Page reader = open(desktop());
		reader.navigate(author.url());
		assertThat(reader.innerText("main"))
			.containsSubsequence("Proposed by: Platform team", "Created on", "Build the simple design", "Risks",
					"Machines needed", "etcd records the current leader", "Open decisions", "Download the files")
			.containsOnlyOnce("Download the files");
	}

	@Test
	void anAnswerShowsItsChangedLinesAndTheFileCanBeCopied() {
		Page page = withClipboard();
		page.navigate("/advisor");
		Locator file = page.locator(".excerpt[open]");
		assertThat(file.innerText()).contains("config.yml", "scope:");
		page.locator("#rpo-zero").check();
		file.locator("ins").first().waitFor();
		assertThat(file.locator("ins").allInnerTexts()).anyMatch((line) -> line.contains("synchronous_mode: true"));
		assertThat(copy(file)).contains(file.locator("ins").allTextContents()).contains("# ");
	}

	@Test
	void commandsAndFilesCanBeCopied() {
		Page page = withClipboard();
		page.navigate("/advice/files/README.md");
		assertThat(copy(page.locator(".command").first())).isEqualTo("sh prepare.sh");
		assertThat(copy(page.locator(".elsewhere"))).isEqualTo(page.request().get("/advice/raw/README.md").text());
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
