package dev.pghaadvisor.web.wizard;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.web.BrowserTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.pghaadvisor.support.Sentences.said;
import static dev.pghaadvisor.web.wizard.LiveWizard.SIMPLE_SO_FAR;
import static dev.pghaadvisor.web.wizard.LiveWizard.answer;
import static dev.pghaadvisor.web.wizard.LiveWizard.changed;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the recommendation beside the questions updates as the answers change. */
@Requires(Requirement.CHROMIUM)
@Exhaustive
class LiveWizardIT extends BrowserTest {

	@Test
	void showsTheEffectOfAnAnswerWithoutReloading() {
		Page page = open(desktop());
		page.navigate(SIMPLE_SO_FAR);
		page.evaluate("() => window.sameDocument = true");
		assertThat(changed(page)).containsText("simple design, without HAProxy");
		page.locator("#read-scaling-now").click();
		assertThat(changed(page)).containsText("full design, with HAProxy");
		assertThat(changed(page)).containsText("“Now” leads to the full design and changes the longest failover to 75");
		assertThat(page.locator("#result")).containsText("full design");
		assertThat(page.locator("#result .tiles .value")).hasCount(4);
		assertThat(page.evaluate("() => window.sameDocument")).isEqualTo(true);
		assertThat(page.evaluate("() => document.activeElement.id")).isEqualTo("read-scaling-now");
		page.locator("#drivers-single-host").click();
		assertThat(changed(page)).containsText("“One host” leaves the cluster as it is.");
		assertThat(page.url()).endsWith(
				"/advisor?step=read-scaling&criticality=internal&read-scaling=now&drivers=single-host&failover-errors=tolerated");
	}

	@Test
	void aClickOnThePreselectedAnswerStatesIt() {
		Page page = open(desktop());
		page.navigate("/advisor");
		answer(page, "team-none");
		assertThat(page.locator("#result")).not().containsText("Missed: Availability");
		assertThat(page.url()).doesNotContain("availability");
		answer(page, "availability-99\\.9");
		assertThat(page.locator("#result")).containsText("Missed: Availability");
		assertThat(page.url()).endsWith("/advisor?step=sla&availability=99.9&team=none");
	}

	@Test
	void aTypedSizeSelectsItsRangeAndARangeClearsTheSize() {
		Page page = open(desktop());
		page.navigate("/advisor?step=all");
		page.fill("#databaseSizeGb", "2 TB");
		page.keyboard().press("Tab");
		assertThat(page.locator("#workload-large")).isChecked();
		assertThat(page.locator("#databaseSizeGb-means")).hasText("We plan for 2048 GB.");
		assertThat(changed(page)).containsText("Over 500 GB");
		answer(page, "workload-small");
		assertThat(page.url()).contains("workload=small").doesNotContain("databaseSizeGb");
	}

	@Test
	void theSizesHintFollowsTheAnswers() {
		Page page = open(desktop());
		page.navigate("/advisor");
		answer(page, "criticality-lab");
		assertThat(page.locator("#databaseSizeGb-means")).hasText("If you leave it empty, we plan for 50 GB.");
	}

	@Test
	void visitingTheRulesPageKeepsTheAnswers() {
		// Leaving the page cancels the live request.
		expectAbort();
		Page page = open(desktop());
		page.navigate("/advisor");
		// Each link is clicked immediately, before the server responds.
		for (String elsewhere : List.of("Rules", "Evidence")) {
			page.locator("#criticality-revenue").click();
			page.locator("header nav, footer").getByText(elsewhere).click();
			page.locator("header nav").getByText("Plan a cluster").click();
			page.waitForLoadState();
			assertThat(page.locator("#criticality-revenue")).isChecked();
			page.locator("#criticality-business").click();
		}
	}

	@Test
	void screenReadersAnnounceOnlyTheChangeSummary() {
		Page page = open(desktop());
		page.navigate(SIMPLE_SO_FAR);
		page.evaluate("() => document.querySelector('#changed').kept = true");
		page.locator("#read-scaling-now").click();
		assertThat(changed(page)).containsText("full design");
		assertThat(page.evaluate("() => document.querySelector('#changed').kept"))
			.as("screen readers don't announce a live region that was replaced")
			.isEqualTo(true);
		assertThat(page.locator("#panel [aria-live]")).hasCount(1);
		assertThat(page.locator("[aria-live] #result, #result[aria-live]")).hasCount(0);
	}

	@Test
	void answersAddNoHistoryEntryAndSurviveAReload() {
		Page page = open(desktop());
		page.navigate(SIMPLE_SO_FAR);
		Object entries = page.evaluate("history.length");
		answer(page, "read-scaling-planned");
		answer(page, "read-scaling-now");
		assertThat(page.evaluate("history.length")).isEqualTo(entries);
		page.reload();
		assertThat(page.locator("#read-scaling-now")).isChecked();
		assertThat(changed(page)).containsText("full design, with HAProxy");
		answer(page, "read-scaling-none");
		assertThat(changed(page)).containsText(said("effect.design.simple"));
	}

	@Test
	void backKeepsAnAnswerThatNeverReachedTheServer() {
		expectAbort();
		Page page = open(desktop());
		page.navigate(SIMPLE_SO_FAR.replace("/advisor?step=read-scaling&", "/advice?"));
		page.getByText("1. Questions").click();
		page.waitForURL("**/advisor?*");
		page.evaluate("document.getElementById('criticality-mission-critical').click(); history.back()");
		assertThat(page.locator("#verdict")).containsText("full design");
	}

	@Test
	void aBookmarkShowsTheSameResultToSomeoneElse() {
		Page page = open(desktop());
		page.navigate(SIMPLE_SO_FAR);
		answer(page, "routing-advanced");
		Page other = open(desktop().setJavaScriptEnabled(false));
		other.navigate(page.url());
		assertThat(other.locator("#routing-advanced")).isChecked();
		assertThat(changed(other)).containsText("full design, with HAProxy");
	}

	@Test
	void detailsAreDerivedFromTheAnswersUntilTheUserOverridesThem() {
		Page page = open(desktop());
		page.navigate("/advisor?step=sla");
		assertThat(page.locator("#question-without-standby")).isHidden();
		assertThat(page.locator("#assumed-sla")).containsText("writes stop without one");
		answer(page, "rpo-zero");
		assertThat(page.locator("#question-without-standby")).isVisible();
		answer(page, "rpo-minutes");
		assertThat(page.locator("#assumed-sla")).containsText("commits only wait for a replica if");

		page.click("#other-view");
		page.waitForURL("**step=all*");
		answer(page, "criticality-lab");
		assertThat(page.locator("#suggested-backups")).hasText("Suggested: No backups");
		assertThat(page.locator("#suggested-rto")).hasText("Suggested: An hour");
		assertThat(changed(page)).containsText("“Lab or test”");

		answer(page, "rto-30s");
		answer(page, "criticality-revenue");
		assertThat(page.locator("#rto-30s")).isChecked();
		assertThat(page.locator("#assumed-environment")).containsText("you want alerts for Prometheus");
		assertThat(page.locator("#suggested-backups")).hasText("Suggested: Backup host");
	}

	@Test
	void twoHostsUnfoldTheQuestionOnEtcd() {
		Page page = open(desktop());
		page.navigate("/advisor?step=environment");
		assertThat(page.locator("#etcd-existing")).isHidden();
		answer(page, "hosts-two");
		assertThat(page.locator("#etcd-existing")).isVisible();
	}

	@Test
	void arrowKeysSelectAnAnswerWithoutLosingFocus() {
		Page page = open(desktop());
		page.navigate(SIMPLE_SO_FAR);
		page.locator("#read-scaling-none").focus();
		page.keyboard().press("ArrowDown");
		page.keyboard().press("ArrowDown");
		assertThat(changed(page)).containsText("“Now”");
		assertThat(page.evaluate("() => document.activeElement.id")).isEqualTo("read-scaling-now");
		page.keyboard().press("ArrowUp");
		assertThat(changed(page)).containsText("“Planned”");
		assertThat(page.evaluate("() => document.activeElement.id")).isEqualTo("read-scaling-planned");
		page.keyboard().press("Enter");
		page.waitForURL("**step=failure-tolerance*");
		assertThat(page.url()).contains("read-scaling=planned");
	}

	@Test
	void aLateResponseDoesNotOverwriteANewerOne() {
		expectAbort();
		Page page = open(desktop());
		page.navigate(SIMPLE_SO_FAR);
		List<Route> held = new ArrayList<>();
		page.route("**/advisor?*read-scaling=now*", held::add);
		page.locator("#read-scaling-now").click();
		page.waitForCondition(() -> !held.isEmpty());
		assertThat(page.locator("#panel")).hasClass(Pattern.compile(".*htmx-request.*"));
		page.locator("#routing-advanced").click();
		page.waitForCondition(() -> held.size() == 2);
		held.get(1).resume();
		assertThat(changed(page)).containsText("full design, with HAProxy");
		page.unroute("**/advisor?*read-scaling=now*");
		answer(page, "read-scaling-none");
		answer(page, "routing-none");
		held.get(0).resume();
		page.waitForTimeout(300);
		assertThat(changed(page)).containsText("simple design, without HAProxy");
		assertThat(page.url()).contains("routing=none", "read-scaling=none");
	}

	@ParameterizedTest
	@CsvSource({ "429, Too many requests", "503, went wrong on the server", "0, The server isn’t responding" })
	void aFailedRequestShowsAnErrorAndKeepsTheAnswers(int status, String message) {
		expectComplaint("Response Status Error Code");
		expectComplaint("Failed to load resource");
		expectComplaint("htmx:afterRequest");
		expectComplaint("htmx:sendError");
		Page page = open(desktop());
		page.navigate(SIMPLE_SO_FAR);
		page.route("**/advisor?*read-scaling=now*", (route) -> {
			if (status == 0) {
				route.abort();
			}
			else {
				route.fulfill(new Route.FulfillOptions().setStatus(status).setBody("<p>broken</p>"));
			}
		});
		page.locator("#read-scaling-now").click();
		assertThat(page.locator(".trouble").getByText(message)).isVisible();
		assertThat(page.locator("#read-scaling-now")).isChecked();
		assertThat(changed(page)).containsText("simple design, without HAProxy");
		assertThat(page.locator("body")).not().containsText("broken");
		page.unroute("**/advisor?*read-scaling=now*");
		page.locator("#retry").click();
		assertThat(changed(page)).containsText("full design, with HAProxy");
		assertThat(page.locator(".trouble p:visible, .trouble button:visible")).hasCount(0);
	}

	@Test
	void blockedAdviceShowsWhatToChange() {
		Page page = open(desktop());
		page.navigate("/advisor?step=environment");
		answer(page, "platform-kubernetes");
		assertThat(changed(page)).containsText("Use a PostgreSQL operator");
		assertThat(changed(page)).containsText(said("effect.blocked"));
		assertThat(page.locator("#result")).containsText("Use CloudNativePG");
		answer(page, "platform-debian-13");
		assertThat(changed(page)).containsText("leads to the full design.");
	}

	@Test
	void showsTheSameSummaryOnSubmitWithoutJavaScript() {
		Page page = open(desktop().setJavaScriptEnabled(false));
		page.navigate(SIMPLE_SO_FAR);
		page.locator("#read-scaling-now").check();
		page.getByText("Update the recommendation").click();
		assertThat(page.locator("#read-scaling-now")).isChecked();
		assertThat(changed(page)).containsText("full design, with HAProxy");
		assertThat(page.locator("#result")).containsText("full design");
		page.locator("#routing-pooling").check();
		page.click("#next");
		assertThat(page.locator("h1")).hasText("Failure tolerance, step 4 of 5");
		assertThat(page.url()).contains("routing=pooling", "read-scaling=now");
	}

	/** Expects htmx's console message about an aborted request. */
	private void expectAbort() {
		expectComplaint("htmx:afterRequest");
		expectComplaint("htmx:sendAbort");
	}

}
