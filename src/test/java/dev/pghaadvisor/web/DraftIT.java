package dev.pghaadvisor.web;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

import com.microsoft.playwright.Page;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.wizard.LiveWizard;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Edits answers, hosts, assumptions and the design in varying order, and finds the same
 * cluster everywhere.
 */
@Exhaustive
class DraftIT extends BrowserTest {

	private static final String CLUSTER = "#verdict, .answer .drawing, .answer .tiles, #requirements, section > .sheet";

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4 })
	void thePageThePreviewEachZipAndTheLinkHaveTheSameCluster(int seed) throws IOException {
		Random random = new Random(seed * 7919L);
		String subnet = "10." + random.nextInt(200) + ".0.";
		String size = random.nextBoolean() ? "small" : "large";
		List<Consumer<Page>> edits = new ArrayList<>(List.of(
				(page) -> typeSize(page, size.equals("small") ? "20" : "900"), (page) -> typeHosts(page, subnet),
				DraftIT::assumeFullDisks, DraftIT::takeTheSimpleDesign, DraftIT::startFromAReport));
		Collections.shuffle(edits, random);
		Page page = open(desktop().setJavaScriptEnabled(seed % 2 == 0));
		page.onRequest((request) -> assertThat(request.url()).doesNotContain(subnet, "vm1"));
		page.navigate("/advice?availability=99.95");
		for (Consumer<Page> edit : edits) {
			edit.accept(page);
			page.locator("#get-files").waitFor();
		}
		List<String> shown = cluster(page);
		assertThat(String.join(" ", shown)).contains("simple design", "vm1", subnet + "10", "Missed");
		String availability = page.locator(".answer .missed .value").textContent();

		enterHosts(page);
		List<String> preview = page.locator("#file-text code").allTextContents();
		Map<String, String> full = download(page, "#zip-full");
		Map<String, String> script = download(page, "#zip-configs");
		assertThat(preview).contains("name: \"vm1\"");
		assertThat(script.get("hosts/vm1/etc/patroni/config.yml").lines())
			.containsSubsequence(preview.stream().filter((line) -> !line.isEmpty()).toList());
		assertThat(List.of(full, script)).allSatisfy((zip) -> {
			assertThat(zip.get("answers.yaml"))
				.contains("design: simple", "workload: " + size, subnet + "13", "- " + subnet + "0/24")
				.doesNotContain("192.0.2.", "databaseMemoryGb: 12");
			assertThat(zip.get("report.html")).contains(">" + availability + "<");
		});

		create(page);
		page.waitForURL("**/r/*");
		assertThat(cluster(page)).containsExactlyInAnyOrderElementsOf(shown);
		assertThat(page.request().get(page.url() + "/files/SHA256SUMS").text()).isEqualTo(full.get("SHA256SUMS"));
	}

	@Test
	void startingFromAReportDerivesEverythingElseAgain() throws IOException {
		Page page = open(desktop());
		page.navigate("/advice?criticality=lab");
		typeHosts(page, "10.8.0.");
		startFromAReport(page);
		answer(page, "criticality-business");
		typeSize(page, "900");
		assertThat(page.locator("#incomplete").textContent()).contains("shows examples");
		typeHosts(page, "10.9.0.");
		enterHosts(page);
		assertThat(download(page, "#zip-full").get("answers.yaml"))
			.contains("replication: strict", "backups: host", "databaseMemoryGb: 48", "rto: 60s", "- 10.9.0.0/24")
			.doesNotContain("10.8.0.");
	}

	@Test
	void theTickedRolesAreBuiltAfterALimitOnHosts() throws IOException {
		Page page = open(desktop());
		page.navigate("/advice");
		typeHosts(page, "10.8.0.");
		answer(page, "hosts-two");
		enterHosts(page);
		Map<String, String> zip = download(page, "#zip-full");
		Map.of("postgresql", "patroni/config.yml", "haproxy", "haproxy/haproxy.cfg").forEach((role, file) -> {
			for (int host = 0; host < 3; host++) {
				assertThat(zip.containsKey("hosts/vm" + (host + 1) + "/etc/" + file)).as(role + host)
					.isEqualTo(page.isChecked("#hosts-" + host + "-roles-" + role));
			}
		});
	}

	private static void answer(Page page, String option) {
		page.getByText("1. Questions").click();
		LiveWizard.toStepOf(page, option);
		// No change event, because leaving the page would abort its live update.
		page.locator("#" + option).evaluate("(radio) => { radio.checked = true; }");
		page.click("#show");
	}

	/**
	 * A stored page has text where a live one has a button, with other spaces around it,
	 * and no buttons in its chart.
	 */
	private static List<String> cluster(Page page) {
		return page.locator(CLUSTER)
			.allTextContents()
			.stream()
			.map((text) -> text.replaceAll("\\s+", " ").replace("Plan this ", ""))
			.toList();
	}

	private static void typeSize(Page page, String gigabytes) {
		page.getByText("1. Questions").click();
		page.locator("#databaseSizeGb").evaluate("(field, size) => { field.value = size; }", gigabytes);
		page.click("#show");
	}

	private static void typeHosts(Page page, String subnet) {
		enterHosts(page);
		for (int host = 0; host < 3; host++) {
			page.fill("#hosts-" + host + "-name", "vm" + (host + 1));
			page.fill("#hosts-" + host + "-address", subnet + (11 + host));
		}
		page.fill("#vip", subnet + "10");
		if (page.isVisible("#backupHostAddress")) {
			page.fill("#backupHostAddress", subnet + "41");
		}
		page.click("#back");
	}

	private static void assumeFullDisks(Page page) {
		page.click("#details > *");
		page.click(".chips [href='#year']");
		unfold(page, ".assume details");
		page.fill("#assume-disk-full", "2");
		page.getByText("Recalculate").click();
		page.waitForLoadState();
		page.click(".step > *");
	}

	private static void takeTheSimpleDesign(Page page) {
		page.click("#other-design .fix");
	}

	private static void startFromAReport(Page page) {
		shareOwnAddresses(page);
		revise(page);
	}

	private static Map<String, String> download(Page page, String button) throws IOException {
		return Forms.unzipped(Files.readAllBytes(page.waitForDownload(() -> page.click(button)).path()));
	}

}
