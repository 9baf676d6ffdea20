package dev.pghaadvisor.web;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions.IsInViewportOptions;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests the files beside the form of step three, and what people copy from them. */
class FilesIT extends BrowserTest {

	private static final String PATRONI = "hosts/pg1/etc/patroni/config.yml";

	private static final String VISIBLE_LINES = """
			() => [...document.querySelectorAll('#file-text code')]
			  .filter((line) => line.checkVisibility() && line.getBoundingClientRect().bottom <= innerHeight).length""";

	@Test
	void eightClicksCopyThreeFilesOfTheScriptZip() throws IOException {
		Page page = laptop("en");
		page.addInitScript(
				"addEventListener('click', () => { sessionStorage.clicks = Number(sessionStorage.clicks ?? 0) + 1; })");
		typeThreeAddresses(page);
		page.fill("#vip", "10.20.0.50");
		page.fill("#database", "zabbix");
		page.click("[name=withoutBackups]");
		assertThat(page.locator("#about-backups")).hasValue("none");
		page.waitForLoadState();

		String patroni = copy(page, "#copy-file");
		show(page, "etcd");
		String etcd = copy(page, "#copy-file");
		show(page, "Keepalived");
		String keepalived = copy(page, "#copy-file");

		assertThat(page.evaluate("sessionStorage.clicks")).isEqualTo("8");
		assertThat(patroni).contains("zabbix", "10.20.0.13");
		assertThat(zip(page, "#zip-configs")).containsEntry(PATRONI, patroni)
			.containsEntry("hosts/pg1/etc/default/etcd", etcd)
			.containsEntry("hosts/pg1/etc/keepalived/keepalived.conf", keepalived);
	}

	@ParameterizedTest
	@ValueSource(strings = { "en", "de" })
	@Exhaustive
	void theFirstScreenHasTheAddressesTheDownloadsAndFifteenLines(String language) {
		Page page = laptop(language);
		typeThreeAddresses(page);
		assertThat(page.locator("#stand-ins a")).hasCount(2);

		assertThat(page.locator("[aria-required]:visible, #applicationCidrs, .take > button").all()).hasSize(8)
			.allSatisfy((one) -> assertThat(one).isInViewport(new IsInViewportOptions().setRatio(1)));
		assertThat((int) page.evaluate(VISIBLE_LINES)).isGreaterThanOrEqualTo(15);
		assertThat(page.evaluate("scrollY")).isEqualTo(0);
	}

	@Test
	@Exhaustive
	void theFileFollowsTheFormAndMarksWhatWasTyped() throws IOException {
		Page page = laptop("en");
		typeThreeAddresses(page);
		show(page, "Keepalived");
		assertThat(page.locator("#stand-ins")).containsText("Virtual IP");
		assertThat(page.locator("#file-text .example")).hasText("ADDRESS_MISSING");
		assertThat(page.locator("#needs button").allTextContents()).contains("check.sh", "pg-ha-interface");

		page.fill("#vip", "10.20.0.50");
		page.fill("#backupHostAddress", "10.20.0.41");
		page.click("#owner-1");
		assertThat(page.locator("#file-text .typed"))
			.hasText(new String[] { "10.20.0.12", "10.20.0.11", "10.20.0.13", "10.20.0.50" });
		assertThat(page.locator("#owner-1")).isFocused();
		assertThat(page.locator("#file-text .reason:visible")).hasCount(0);
		page.check("#reasons");
		assertThat(page.locator("#file-text .reason").first()).isVisible();

		// Copy must not wait for the preview's pause.
		page.route("**/hosts/drawing", (unanswered) -> {
		});
		page.fill("#vip", "10.20.0.51");
		assertThat(copy(page, "#copy-file")).contains("10.20.0.51/24", "router_id pg2")
			.isEqualTo(Files.readString(download(page, "#save-file").path()));
	}

	@Test
	@Exhaustive
	void aFailedUpdateSaysSoAndCanBeRepeated() {
		Page page = laptop("en");
		page.navigate("/advice/hosts");
		page.route("**/hosts/drawing", (route) -> route.fulfill(new Route.FulfillOptions().setStatus(429)));
		page.fill("#cluster", "orders");
		assertThat(page.locator("#stale")).isVisible();

		page.click("#refresh");

		assertThat(page.locator("#file-text .typed")).hasText("orders");
		assertThat(page.locator("#stale")).isHidden();
	}

	@Test
	@Exhaustive
	void buttonsUpdateTheFileWithoutJavaScript() {
		Page page = open(phone().setJavaScriptEnabled(false));
		typeThreeAddresses(page);

		page.click("#refresh");
		assertThat(page.locator("#file-text")).containsText("10.20.0.13:2379");
		show(page, "etcd");
		page.click("#owner-2");

		assertThat(page.locator("#file-text")).containsText("ETCD_NAME=pg3");
		assertThat(page.locator("#file-preview h2")).isInViewport();
		assertThat(page.locator("#file-preview").boundingBox().y)
			.isGreaterThan(page.locator("#optional").boundingBox().y);
	}

	@Test
	@Exhaustive
	void theViewerCopiesYourOwnFilesFromEitherZip() throws IOException {
		Page page = laptop("en");
		typeThreeAddresses(page);
		page.fill("#vip", "10.20.0.50");
		page.fill("#backupHostAddress", "10.20.0.41");
		Map<String, String> expected = Map.of("configs", zip(page, "#zip-configs").get(PATRONI), "full",
				zip(page, "#zip-full").get(PATRONI));
		assertThat(expected.get("full")).isNotEqualTo(expected.get("configs"));
		page.click("#browse");

		for (String zip : List.of("full", "configs")) {
			page.click("#list-" + zip);
			page.locator("#list-" + zip + "[aria-current]").waitFor();
			page.waitForLoadState();
			assertThat(copy(page, ".elsewhere [data-copy-file]")).isEqualTo(expected.get(zip));
			assertThat(download(page, "[name=download]").path()).hasContent(expected.get(zip));
			assertThat(settings(selectAndCopy(page))).isEqualTo(settings(expected.get(zip)));
		}
	}

	private Page laptop(String language) {
		return open(desktop().setViewportSize(1366, 768)
			.setLocale(language)
			.setPermissions(List.of("clipboard-read", "clipboard-write")));
	}

	private static void typeThreeAddresses(Page page) {
		page.navigate("/");
		page.click(".presets a:has-text('Zabbix')");
		enterHosts(page);
		for (int host = 0; host < 3; host++) {
			page.fill("#hosts-" + host + "-address", "10.20.0." + (11 + host));
		}
	}

	private static void show(Page page, String program) {
		page.click("#tab-" + program);
		page.locator("#tab-" + program + "[aria-current]").waitFor();
	}

	private static String copy(Page page, String place) {
		page.click(place + " button");
		page.locator(place).getByText("Copied").waitFor();
		return clipboard(page);
	}

	private static String selectAndCopy(Page page) {
		page.locator(".source").selectText();
		page.keyboard().press("ControlOrMeta+C");
		return clipboard(page);
	}

	private static String clipboard(Page page) {
		return (String) page.evaluate("() => navigator.clipboard.readText()");
	}

	private static List<String> settings(String file) {
		return file.lines().filter((line) -> !line.isBlank() && !line.strip().startsWith("#")).toList();
	}

	private static Download download(Page page, String button) {
		return page.waitForDownload(() -> page.click(button));
	}

	private static Map<String, String> zip(Page page, String button) throws IOException {
		return Forms.unzipped(Files.readAllBytes(download(page, button).path()));
	}

}
