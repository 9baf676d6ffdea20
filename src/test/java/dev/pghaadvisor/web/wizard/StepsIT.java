package dev.pghaadvisor.web.wizard;

import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.RequestOptions;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.web.BrowserTest;
import dev.pghaadvisor.web.Forms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests that no way through the steps loses or changes an answer. */
@Requires(Requirement.CHROMIUM)
@Exhaustive
class StepsIT extends BrowserTest {

	private static final List<String> STEPS = List.of("workload", "sla", "read-scaling", "failure-tolerance",
			"environment");

	/**
	 * Without a script, a form can't tell a click on the preselected option from no
	 * click. Kubernetes, RHEL and too few hosts give no Ansible zip.
	 */
	private static final String OTHER_OPTIONS = "[type=radio]:not(:checked, [value=kubernetes], [value^=rhel], #host-failures-two)";

	@ParameterizedTest
	@CsvSource({ "1, false", "2, false", "3, true" })
	void theStepsTheWholePageAndTheApiGiveTheSameZip(int seed, boolean script) throws IOException {
		Random random = new Random(seed * 7919L);
		Map<String, String> answers = new LinkedHashMap<>();
		Page steps = open(desktop().setJavaScriptEnabled(script).setAcceptDownloads(true));
		steps.navigate("/advisor");
		for (String step : STEPS) {
			assertThat(steps.locator("#topic-" + step)).isVisible();
			List<Locator> questions = steps.locator(".topic > .ask:has(" + OTHER_OPTIONS + "):visible").all();
			List<Locator> options = questions.get(random.nextInt(questions.size())).locator(OTHER_OPTIONS).all();
			Locator option = options.get(random.nextInt(options.size()));
			String id = option.getAttribute("id");
			answers.put(option.getAttribute("name"), option.getAttribute("value"));
			choose(steps, id, script);
			steps.click(step.equals(STEPS.getLast()) ? "#show" : "#next");
		}
		Page whole = open(desktop().setJavaScriptEnabled(script).setAcceptDownloads(true));
		whole.navigate("/advisor?step=all");
		answers.forEach((question, option) -> choose(whole, question + "-" + option, script));
		whole.click("#show");

		Map<String, String> ofApi = Forms.unzipped(steps.request()
			.post("/api/v1/bundle.zip", RequestOptions.create().setData(Map.of("answers", answers)))
			.body());
		assertThat(ofApi).as(answers.toString())
			.containsKey("answers.yaml")
			.isEqualTo(zip(steps))
			.isEqualTo(zip(whole));
	}

	@Test
	void aMistypedSizeStaysInItsStepAndAValidOneTravelsOn() {
		Page page = open(desktop().setJavaScriptEnabled(false));
		page.navigate("/advisor");
		page.check("#criticality-revenue");
		page.fill("#databaseSizeGb", "much");
		page.click("#next");
		assertThat(page.locator("#databaseSizeGb")).hasValue("much");
		assertThat(page.locator("#databaseSizeGb")).hasAttribute("aria-invalid", "true");

		page.fill("#databaseSizeGb", "2 TB");
		page.press("#databaseSizeGb", "Enter");
		page.click(".topics [value=environment]");
		page.click("#show");
		assertThat(page.url()).endsWith("/advice?criticality=revenue&databaseSizeGb=2048");
	}

	@Test
	void aTopicOfTheReportOpensItsStepAndOneClickReturns() {
		Page page = open(desktop().setJavaScriptEnabled(false));
		page.navigate("/advice?criticality=revenue");
		page.click(".report a[href$='step=sla']");
		page.check("#rpo-zero");
		page.click("#show");

		assertThat(page.url()).endsWith("/advice?criticality=revenue&rpo=zero");
	}

	private static void choose(Page page, String id, boolean script) {
		String escaped = id.replace(".", "\\.");
		if (script) {
			LiveWizard.answer(page, escaped);
			return;
		}
		page.check("#" + escaped);
	}

	private static Map<String, String> zip(Page page) throws IOException {
		page.click("#get-files");
		return Forms.unzipped(Files.readAllBytes(page.waitForDownload(() -> page.click("#zip-full")).path()));
	}

}
