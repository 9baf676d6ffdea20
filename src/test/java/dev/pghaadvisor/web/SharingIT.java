package dev.pghaadvisor.web;

import java.util.List;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.WaitForSelectorState;
import com.microsoft.playwright.Route;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A shared link contains what the page showed, and no address that the user withheld. */
@Exhaustive
class SharingIT extends BrowserTest {

	private static final String[] PRIVATE = { "10.8.0.", "vm1", "alice" };

	@Test
	void rememberedHostsAreNotSharedFromAPageWithExamples() {
		Page page = withOwnHosts();
		page.navigate(SIMPLE);
		assertThat(share(page)).doesNotContain(PRIVATE);
	}

	@Test
	void aPageWithOwnHostsSaysSoAndSharesThem() {
		Page page = withOwnHosts();
		create(page);
		revise(page);
		assertThat(page.isChecked("#addresses-mine")).isTrue();
		assertThat(share(page)).contains("10.8.0.11");
	}

	@Test
	void hostsThatAreAddedToASharedReportStayPrivateUntilTheUserChooses() {
		Page page = open(desktop());
		page.navigate("/advice");
		shareFromHere(page);
		assertThat(page.innerText("#shared .done")).contains("Done", "Copy").doesNotContain("advisor.public-url");
		unfold(page, "#menu");
		page.getByText("Enter your hosts").click();
		page.fill("#hosts-0-address", "10.8.0.11");
		shareFromHere(page);
		assertThat(answers(page) + page.content()).doesNotContain(PRIVATE);
	}

	@Test
	void theBarHasOneButtonAndAMenuOnAPhone() {
		Page page = open(phone().setLocale("de"));
		page.navigate("/advice");
		shareFromHere(page);
		assertThat(page.locator("#shared nav :is(a, button, summary):visible").allInnerTexts()).hasSize(3);
		assertThat(page.locator("#shared nav").boundingBox().height).isLessThan(60);
	}

	@Test
	void yourReportsKeepTheirOrderAndTakeTwoClicksToForget() {
		Page page = open(desktop());
		page.navigate("/advice?criticality=lab");
		shareFromHere(page);
		String older = page.url();
		page.navigate("/advice");
		shareFromHere(page);
		page.navigate(older);
		page.navigate("/review");
		page.click("header a[href='/#seen']");
		page.click("#seen summary");
		assertThat(page.innerText("#seen")).containsSubsequence("full design", "simple design", "stay online");
		page.click("#seen button");
		page.reload();
		assertThat(page.locator("#seen li").count()).isZero();
	}

	@Test
	void theChoiceOfExampleAddressesIsRememberedWithTheHosts() {
		Page page = withOwnHosts();
		page.locator("#sharing > summary").click();
		page.locator("#addresses-examples").check();
		page.goBack();
		page.locator(".next:has(#addresses-examples:checked)").waitFor();
		page.locator("form#hosts [name=sshUser]").getAttribute("value");
		shareFromHere(page);
		assertThat(answers(page) + page.content()).doesNotContain(PRIVATE);
	}

	@Test
	void ownAddressesAreOfferedOnceTypedAndExamplesNeedNoMore() {
		Page page = open(desktop().setViewportSize(1366, 650));
		page.navigate("/advice/hosts");
		page.fill("#databaseMemoryGb", "48");
		page.click("#share");
		assertThat(page.isVisible("#addresses-mine")).isFalse();

		page.fill("#cluster", "orders");
		assertThat(page.innerText("#sharing")).contains("My entries").doesNotContain("My addresses");
		page.fill("#hosts-0-address", "10.8.0.11");
		assertThat(page.innerText("#sharing")).contains("My addresses").doesNotContain("My entries");
		page.check("#addresses-examples");
		assertThat(page.locator("#create").boundingBox().y).isGreaterThan(page.locator("#madeBy-hint").boundingBox().y);
		page.fill("#purpose", "Shop");
		shareFromHere(page);

		assertThat(answers(page) + page.content()).contains("databaseMemoryGb: 48", "Shop").doesNotContain(PRIVATE);
	}

	@Test
	void withoutJavaScriptOwnAddressesAreOfferedOnceTheyWereSent() {
		Page page = open(desktop().setJavaScriptEnabled(false));
		page.navigate("/advice/hosts");
		page.fill("#hosts-0-address", "10.8.0.11");
		page.click("#share");
		assertThat(page.innerText("#sharing")).contains("Example addresses").doesNotContain("My addresses");
		page.press("#hosts-0-address", "Enter");
		page.locator("#addresses-mine").waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.ATTACHED));
		unfold(page, "#sharing");
		assertThat(page.innerText("#sharing")).contains("My addresses").doesNotContain("My entries");
	}

	@Test
	void yourReportsHaveTheirPurposeTimeAndMachines() {
		Page page = open(desktop());
		for (String purpose : List.of("<b>Shop</b>", "Billing")) {
			page.navigate("/advice");
			page.click("#share");
			page.fill("#purpose", purpose);
			page.press("#purpose", "Enter");
			page.waitForURL("**/r/*");
		}
		page.navigate("/");

		assertThat(page.innerText("#seen ul:visible")).containsSubsequence("Billing", "3 database hosts", "<b>Shop</b>")
			.containsPattern("\\d:\\d\\d:\\d\\d");
	}

	@Test
	void yourReportsKeepYourOwnMarkRevisionsAndOutliveAFailedDeletion() {
		Page page = open(desktop());
		page.navigate("/advice?rpo=zero");
		shareFromHere(page);
		String first = page.url();
		page.evaluate("localStorage.reports = JSON.stringify([...Array(20).keys()]"
				+ ".map((one) => ({path: '/r/' + one, title: 'Viewed', mine: false})).concat(JSON.parse(localStorage.reports)))");
		revise(page);
		shareFromHere(page);
		page.route("**/delete", (route) -> route.fulfill(new Route.FulfillOptions().setBody("Not now")));
		delete(page);
		page.unroute("**/delete");

		page.navigate("/");
		assertThat(page.locator("#seen li").allInnerTexts()).hasSize(10)
			.filteredOn((line) -> line.contains("Shared by you"))
			.map((line) -> line.contains("Revision"))
			.containsExactly(true, false);

		page.navigate(first);
		delete(page);
		page.navigate("/");
		assertThat(page.locator("#seen li").count()).isEqualTo(9);
	}

	@Test
	void onAPhoneTheAuthorSeesTheVerdictOnTheFirstScreen() {
		Page page = open(phone());
		page.navigate("/advice");
		shareFromHere(page);
		var verdict = page.locator("#verdict").boundingBox();
		assertThat(verdict.y + verdict.height).isLessThan(page.viewportSize().height);
	}

	private static void delete(Page page) {
		unfold(page, "#menu");
		page.click(".delete > summary");
		page.click(".delete button");
		page.waitForURL("**/delete*");
	}

	private Page withOwnHosts() {
		Page page = open(desktop());
		page.navigate("/advice?hosts=three");
		enterHosts(page);
		for (int host = 0; host < 3; host++) {
			page.locator("#hosts-" + host + "-name").fill("vm" + (host + 1));
			page.locator("#hosts-" + host + "-address").fill("10.8.0.1" + (host + 1));
		}
		page.locator("#vip").fill("10.8.0.10");
		page.locator("#backupHostAddress").fill("10.8.0.41");
		unfold(page, "#optional");
		page.locator("#sshUser").fill("alice");
		return page;
	}

	/** Checks that the link shows the page's cluster, and returns its answers.yaml. */
	private static String share(Page page) {
		List<String> shown = cluster(page);
		shareFromHere(page);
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
