package dev.pghaadvisor.web;

import java.util.List;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A shared link contains what the page showed, whatever the hosts form holds. */
@Exhaustive
class SharingIT extends BrowserTest {

	private static final String[] PRIVATE = { "10.8.0.", "vm1", "alice" };

	@ParameterizedTest
	@ValueSource(strings = { "/advice?criticality=internal&derive=all", "/advice?hosts=one&derive=all",
			"/advice?criticality=revenue&derive=all", "/advice?design=simple", SIMPLE })
	void rememberedHostsAreListedAndNotShared(String address) {
		Page page = withOwnHosts();
		create(page);
		page.waitForURL("**/r/*");
		page.navigate(address);
		PlaywrightAssertions.assertThat(page.locator("#entered")).isVisible();
		PlaywrightAssertions.assertThat(page.locator("#entered")).containsText("alice");
		assertThat(page.locator("#entered").innerText()).contains("10.8.0.11");
		picture(page, "remembered-hosts");
		assertThat(share(page)).doesNotContain(PRIVATE);
	}

	@Test
	void entriesOfTheFoldedFormAreNotShared() {
		Page page = withOwnHosts();
		page.locator("#about-backups").selectOption("s3");
		page.locator(".step-head a").click();
		PlaywrightAssertions.assertThat(page.locator("#entered")).containsText("10.8.0.11");
		assertThat(share(page)).doesNotContain(PRIVATE).doesNotContain("backups: s3");
	}

	@Test
	void aPageWithOwnHostsSaysSoAndSharesThem() {
		Page page = withOwnHosts();
		create(page);
		page.getByText("Start from these answers").click();
		page.locator("#hosts-0-address").fill("10.8.0.77");
		assertThat(page.locator("#share").textContent()).isEqualTo("Share a report with your addresses");
		assertThat(share(page)).contains("10.8.0.11").doesNotContain("10.8.0.77");
	}

	@Test
	void theChoiceOfExampleAddressesIsRememberedWithTheHosts() {
		Page page = withOwnHosts();
		page.locator("#optional > summary").click();
		page.locator("#addresses-examples").check();
		page.navigate("/advice?derive=all");
		create(page);
		assertThat(answers(page)).doesNotContain(PRIVATE);
	}

	@Test
	void rememberedHostsCanBeCleared() {
		Page page = withOwnHosts();
		page.setViewportSize(360, 740);
		page.navigate("/advice?derive=all");
		PlaywrightAssertions.assertThat(page.locator("#entered")).isVisible();
		picture(page, "remembered-hosts-phone");
		page.getByText("Clear the form").click();
		PlaywrightAssertions.assertThat(page.locator("#entered")).isHidden();
		assertThat(page.locator("#hosts-0-address").inputValue()).isEmpty();
	}

	private Page withOwnHosts() {
		Page page = open(desktop());
		page.navigate("/advice?hosts=three&derive=all");
		enterHosts(page);
		for (int host = 0; host < 3; host++) {
			page.locator("#hosts-" + host + "-name").fill("vm" + (host + 1));
			page.locator("#hosts-" + host + "-address").fill("10.8.0.1" + (host + 1));
		}
		page.locator("#vip").fill("10.8.0.10");
		page.locator("#backupHostAddress").fill("10.8.0.41");
		page.locator("#sshUser").fill("alice");
		return page;
	}

	/** Checks that the link shows the page's cluster, and returns its answers.yaml. */
	private static String share(Page page) {
		List<String> shown = cluster(page);
		page.locator("#share").click();
		String answers = answers(page);
		assertThat(cluster(page)).hasSize(2).isEqualTo(shown);
		return answers;
	}

	private static List<String> cluster(Page page) {
		return page.locator("#verdict, .answer figure").allTextContents();
	}

	private static String answers(Page page) {
		page.waitForURL("**/r/*");
		String answers = page.request().get(page.url() + "/files/answers.yaml").text();
		assertThat(answers).contains("inventory:");
		return answers;
	}

}
