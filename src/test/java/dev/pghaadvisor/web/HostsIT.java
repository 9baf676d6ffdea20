package dev.pghaadvisor.web;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.Route;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.wizard.LiveWizard;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/** Step three never hands out a guess, and its errors and roles follow the user. */
@Exhaustive
class HostsIT extends BrowserTest {

	@Test
	void copyAndDownloadNameTheWrongFieldAndGiveNothing() {
		Page page = withThreeHosts(desktop().setPermissions(List.of("clipboard-read", "clipboard-write")));
		page.evaluate("navigator.clipboard.writeText('before')");
		page.click("#tab-Keepalived");
		assertThat(page.locator("#file-text")).containsText("ADDRESS_MISSING");
		assertThat(page.locator("#vip-error")).hasCount(0);
		page.click("#copy-file button");
		assertThat(page.locator("#stand-ins")).isFocused();
		assertThat(page.locator("#stand-ins a")).hasText("Virtual IP");
		assertThat(page.locator("#vip-error")).isVisible();

		page.fill("#vip", "10.30.0.50");
		assertThat(page.locator("#vip-error")).containsText("10.30.0.50");
		assertThat(page.locator("#file-preview")).not().containsText("10.20.0.100");
		page.click("#copy-file button");
		assertThat(page.locator("#stand-ins")).isFocused();
		assertThat(page.evaluate("navigator.clipboard.readText()")).isEqualTo("before");
		picture(page, "hosts-refused");
		page.click("#save-file");
		assertThat(page.locator("#summary a[href='#vip']")).containsText("10.30.0.50");
	}

	@Test
	void errorsComeAndGoWhileTheUserTypes() {
		Page page = withThreeHosts(desktop());
		page.fill("#hosts-1-address", "10.20.0.300");
		assertThat(page.locator("#hosts-1-address-error")).isVisible();
		assertThat(page.locator("#hosts-1-address")).hasAttribute("aria-invalid", "true");
		assertThat(page.locator("#hosts-1-address")).isFocused();
		assertThat(page.locator(".error")).hasCount(1);
		page.click("#zip-full");
		assertThat(page.locator("#errors")).hasText("2 fields are invalid");
		page.waitForLoadState();
		page.fill("#hosts-1-address", "10.20.0.22");
		assertThat(page.locator("#errors")).hasText("One field is invalid");
		assertThat(page.locator("[aria-invalid]")).hasId("vip");
		page.fill("#vip", "10.20.0.50");
		assertThat(page.locator("#summary, .error, [aria-invalid], #stand-ins")).hasCount(0);
	}

	@Test
	void anEmptiedFieldLosesItsErrorUntilCopyNeedsIt() {
		Page page = withThreeHosts(desktop());
		page.fill("#vip", "10.20.0.50");
		page.fill("#hosts-1-address", "10.20.0.300");
		page.click("#zip-full");
		assertThat(page).hasTitle(Pattern.compile("^Error"));
		page.waitForLoadState();
		page.fill("#hosts-1-address", "");
		assertThat(page.locator("#summary, .error")).hasCount(0);
		assertThat(page).not().hasTitle(Pattern.compile("^Error"));
		page.click("#copy-file button");
		assertThat(page.locator("#copy-file span:visible")).hasText("Check the form");
		assertThat(page.locator("#stand-ins a")).hasText("Host 2, address");
		assertThat(page.locator("#hosts-1-address-error")).isVisible();
	}

	@Test
	void thePreviewScrollsToTheChangedLine() {
		Page page = open(desktop().setViewportSize(1440, 900));
		page.navigate("/advice/hosts?criticality=internal&backups=own");
		assertThat(page.locator("#needs button").first()).isHidden();
		page.fill("#vip", "10.20.0.50");
		for (int host = 0; host < 3; host++) {
			page.fill("#hosts-" + host + "-address", "10.20.0." + (21 + host));
		}
		assertThat(page.locator("#file-text")).containsText("10.20.0.23");
		page.locator("#file-text").evaluate("(text) => text.scrollTop = 0");
		page.fill("#hosts-2-address", "10.20.0.33");
		assertThat(page.locator("#file-text .typed:text('10.20.0.33')").first()).isInViewport();
		picture(page, "hosts-changed-line");
	}

	@ParameterizedTest
	@CsvSource({ "1280, en", "360, de" })
	void oneMainDownloadFollowsTheHostsAndTheFiles(int width, String language) {
		Page page = withThreeHosts(dark(desktop().setViewportSize(width, 740).setLocale(language)));
		assertThat(page.locator(".entries ~ #file-preview")).hasCount(1);
		assertThat(page.locator(".beside ~ .take > button:not(.link)")).hasId("zip-configs");
		assertThat(page.locator(".beside ~ .take > button.link")).hasId("zip-full");
		assertThat(page.locator("#zip-configs")).isInViewport();
		picture(page, "hosts-order-" + width);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void rolesFollowTheAnswersUntilTheUserSetsThem(boolean script) {
		Page page = withThreeHosts(desktop().setJavaScriptEnabled(script));
		page.fill("#vip", "10.20.0.50");
		page.click("#add-hosts");
		page.fill("#hosts-3-address", "10.20.0.24");
		answer(page, "read-scaling-now");
		assertThat(page.locator("#tab-HAProxy")).isVisible();
		assertThat(page.locator("#reassign")).hasCount(0);

		page = withThreeHosts(desktop().setJavaScriptEnabled(script));
		unfold(page, "#paste");
		page.fill("#hostList", "a 10.20.0.21 postgres etcd\nb 10.20.0.22 postgres etcd\nc 10.20.0.23 witness");
		page.click("#showHosts");
		page.locator("#understood").waitFor();
		answer(page, "read-scaling-now");
		assertThat(page.locator("#ruled-out")).containsText("We recommend the full design");
		assertThat(page.locator("#tab-HAProxy")).hasCount(0);
		picture(page, "hosts-ruled-out");
		page.click("#reassign");
		assertThat(page.locator("#tab-HAProxy")).isVisible();
		assertThat(page.locator("#ruled-out")).hasCount(0);
		assertThat(page.locator("#hosts-2-address")).hasValue("10.20.0.23");
	}

	@Test
	void textTypedDuringARemovalStaysWithItsMachine() {
		Page page = withThreeHosts(desktop());
		List<Route> held = new ArrayList<>();
		// Not for one request only, because a route that expires lets its request go.
		page.route("**/advice/hosts", held::add);
		page.click("[name=editHosts][value='hosts[0]']");
		page.waitForCondition(() -> !held.isEmpty());
		page.fill("#hosts-1-name", "second");
		held.get(0).resume();
		assertThat(page.locator("#hosts-0-address")).hasValue("10.20.0.22");
		assertThat(page.locator("#hosts-0-name")).hasValue("second");
		assertThat(page.locator("#hosts-0-name")).isFocused();
		assertThat(page.locator("#hosts-1-name")).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(ints = { 360, 1280 })
	void longNamesCanBeToldApart(int width) {
		Page page = withThreeHosts(desktop().setViewportSize(width, 800));
		List<String> names = List.of("prod-pg-db-01", "prod-pg-db-02", "prod-orders-postgres-03");
		for (int row = 0; row < 3; row++) {
			page.fill("#hosts-" + row + "-name", names.get(row));
			assertThat(
					page.locator("#hosts-" + row + "-name").evaluate("(name) => name.scrollWidth <= name.clientWidth"))
				.isEqualTo(true);
		}
		picture(page, "hosts-names-" + width);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void undoOutlastsAReload(boolean withHosts) {
		Page page = withHosts ? withThreeHosts(desktop()) : open(desktop());
		if (withHosts) {
			page.click("#back");
		}
		else {
			page.navigate("/advice");
		}
		page.waitForLoadState();
		String before = page.locator("#verdict").textContent();
		page.click("#either .fix, #other-design .fix");
		page.locator("#undo").waitFor();
		page.waitForLoadState();
		page.evaluate("() => { document.querySelector('#taken').remove(); setTimeout(() => location.reload()); }");
		page.click("#undo");
		assertThat(page.locator("#verdict")).hasText(before);
		assertThat(page.locator("#taken")).hasCount(0);
	}

	@Test
	void aPhoneShowsTheWholeLiveMessageAndTheSizesError() {
		Page page = open(phone().setLocale("de"));
		page.navigate("/advisor");
		page.check("#criticality-lab");
		page.click(".bar summary");
		assertThat(page.locator("#changed .said"))
			.isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
		page.click(".bar summary");
		page.fill("#databaseSizeGb", "1,500");
		page.keyboard().press("Tab");
		assertThat(page.locator("#databaseSizeGb-means")).containsText("1,500");
		assertThat(page.locator("#databaseSizeGb")).hasAttribute("aria-invalid", "true");
		picture(page, "questions-phone");
	}

	private Page withThreeHosts(Browser.NewContextOptions options) {
		Page page = open(options);
		page.navigate("/advice/hosts?criticality=internal&backups=own");
		for (int host = 0; host < 3; host++) {
			page.fill("#hosts-" + host + "-address", "10.20.0." + (21 + host));
		}
		return page;
	}

	private static void answer(Page page, String option) {
		page.getByText("1. Questions").click();
		LiveWizard.toStepOf(page, option);
		// No change event, because leaving the page would abort its live update.
		page.locator("#" + option).evaluate("(radio) => { radio.checked = true; }");
		page.click("#show");
		enterHosts(page);
	}

}
