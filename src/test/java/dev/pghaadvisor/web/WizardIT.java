package dev.pghaadvisor.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.LoadState;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Heavy;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.web.wizard.LiveWizard;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Follows a user from the first question to working files. */
class WizardIT extends BrowserTest {

	@Test
	void guidesTheUserFromTheFirstQuestionToAPreparedBundle(@TempDir Path folder) throws Exception {
		Page page = open(desktop().setAcceptDownloads(true));
		walk(page);
		enterHosts(page);
		assertThat(page.url()).contains("criticality=lab").doesNotContain("workload=");
		page.getByLabel("Cluster name").fill("orders");

		create(page);
		assertThat(page.url()).matches(".*/r/[A-Za-z0-9_-]{22}");
		unfold(page, "#menu");
		Download download = page.waitForDownload(() -> page.click("#zip"));
		assertThat(download.suggestedFilename()).startsWith("orders-").endsWith(".zip");
		Path zip = folder.resolve("bundle.zip");
		download.saveAs(zip);
		Requirement.SHELL.assume();
		run(folder, "unzip", "-q", "bundle.zip");
		Path bundle = folder.resolve(download.suggestedFilename().replace(".zip", ""));
		assertThat(bundle.resolve("README.md")).content().contains("orders");
		run(bundle, "sha256sum", "--check", "--quiet", "SHA256SUMS");
		run(bundle, "sh", "prepare.sh");
		assertThat(bundle.resolve("secrets")).isNotEmptyDirectory();
		String shown = page.request().get(page.url() + "/files/prepare.sh").text();
		assertThat(shown).isEqualTo(Files.readString(bundle.resolve("prepare.sh")));
		assertThat(sha256(page.request().get(page.url() + "/bundle.zip").body()))
			.isEqualTo(sha256(Files.readAllBytes(zip)));
		page.navigate("/change");
		page.locator("#file").setInputFiles(bundle.resolve("answers.yaml"));
		page.getByText("Open it in the wizard").click();
		assertThat(page.getByLabel("Cluster name").inputValue()).isEqualTo("orders");
		assertThat(page.locator("form.inventory [name=criticality]").inputValue()).isEqualTo("lab");
	}

	@Test
	@Exhaustive
	void aLateUpdateIgnoresTheButtonThatHasTheFocus() {
		Page page = open(desktop());
		page.navigate("/advisor");
		page.focus("#next");

		Response update = page.waitForResponse((response) -> response.request().headers().containsKey("hx-request"),
				() -> page.dispatchEvent("#questions", "change"));

		assertThat(update.url()).contains("/advisor?", "step=workload").doesNotContain("step=sla");
	}

	@Test
	@Exhaustive
	void aLateUpdateWithHostsIgnoresTheStepThatHasTheFocus() {
		Page page = open(desktop());
		page.navigate("/advice");
		enterHosts(page);
		page.locator("#hosts-0-address").fill("198.51.100.7");
		page.getByText("1. Questions").click();
		page.waitForSelector("#questions");
		page.waitForLoadState();
		page.getByText("2. Recommendation").focus();

		Response update = page.waitForResponse((response) -> response.request().headers().containsKey("hx-request"),
				() -> page.dispatchEvent("#questions", "change"));

		assertThat(update.request().method()).isEqualTo("POST");
		assertThat(update.status()).isEqualTo(200);
	}

	@Test
	@Exhaustive
	void createsABundleForThreeRealHostsWithNineInputs() {
		Page page = open(desktop().setAcceptDownloads(true));
		page.navigate("/");

		page.getByText("Start with the questions").click();
		LiveWizard.answer(page, "hosts-three");

		page.click("#show");
		enterHosts(page);
		unfold(page, "#paste");
		page.locator("#hostList").fill("vm1 10.8.0.11\nvm2 10.8.0.12\nvm3 10.8.0.13");
		page.locator("#vip").fill("10.8.0.10");
		page.locator("#backupHostAddress").fill("10.8.0.41");
		create(page);
		Download download = page.waitForDownload(() -> page.click("#zip"));

		assertThat(download.path()).isNotEmptyFile();
		assertThat(page.request().get(page.url() + "/files/answers.yaml").text())
			.contains("vm3", "10.8.0.10/24", "10.8.0.0/24")
			.doesNotContain("192.0.2.");
	}

	@Test
	@Exhaustive
	void worksWithoutJavaScript() {
		Page page = open(desktop().setJavaScriptEnabled(false));
		walk(page);
		create(page);
		assertThat(page.locator("#link").inputValue()).startsWith(PUBLIC + "/r/");
		assertThat(page.locator("#copy").isVisible()).isFalse();
		revise(page);
		assertThat(page.locator("h1").textContent()).isEqualTo("Your recommendation");
	}

	@Test
	@Exhaustive
	void sharesAReportWithSomeoneWhoCannotDeleteIt() {
		Page owner = open(desktop());
		owner.navigate("/advice");
		create(owner);
		String path = owner.locator("#link").inputValue().substring(PUBLIC.length());
		Page reader = open(desktop());
		Response response = reader.navigate(path);
		assertThat(response.status()).isEqualTo(200);
		assertThat(response.headerValue("x-robots-tag")).contains("noindex");
		assertThat(reader.getByText("Delete this report").count()).isZero();
		unfold(owner, "#menu");
		owner.getByText("Delete this report").click();
		owner.locator(".delete button").click();
		assertThat(owner.locator("h1").textContent()).contains("deleted");
		assertThat(reader.navigate(path).status()).isEqualTo(410);
	}

	@Test
	@Exhaustive
	void worksWithTheKeyboardAlone() {
		Page page = open(desktop());
		page.navigate("/advisor");
		page.keyboard().press("Tab");
		assertThat(focused(page)).isEqualTo("Skip to content");
		page.keyboard().press("Enter");
		tabTo(page, "criticality-business");
		page.keyboard().press("ArrowUp");
		assertThat(page.locator("#criticality-internal").isChecked()).isTrue();
		assertThat((String) page.evaluate("() => getComputedStyle(document.activeElement).outlineStyle"))
			.isEqualTo("solid");
		tabToText(page, "Next: SLA");
		page.keyboard().press("Enter");
		page.waitForURL("**step=sla*");
		tabToText(page, "Skip to the recommendation");
		page.keyboard().press("Enter");
		page.waitForURL("**/advice?*");
		assertThat(page.url()).contains("/advice?criticality=internal", "");
		tabToText(page, "Get the files");
		page.keyboard().press("Enter");
		page.waitForURL("**/advice/hosts?*");
		tabToText(page, "Share");
		page.keyboard().press("Enter");
		tabToText(page, "Create the report");
		page.keyboard().press("Enter");
		page.waitForURL("**/r/*");
	}

	@Test
	@Exhaustive
	void keepsTheInputAndShowsTheErrors() {
		Page page = open(desktop());
		page.navigate("/advice");
		enterHosts(page);
		page.getByLabel("Cluster name").fill("<script>alert(1)</script>");
		page.getByLabel("Database user").or(page.getByLabel("Application user")).fill("shop_app");

		create(page);
		assertThat(page.getByLabel("Cluster name").inputValue()).isEqualTo("<script>alert(1)</script>");
		assertThat(page.locator("#applicationUser").inputValue()).isEqualTo("shop_app");
		assertThat(page.locator("#addresses-mine").isChecked()).isTrue();
		assertThat(page.locator("#cluster-error").textContent()).contains("Enter ");
		page.locator("[role=alert] a[href='#cluster']").click();
		assertThat((String) page.evaluate("() => document.activeElement.id")).isEqualTo("cluster");
	}

	@Test
	@Exhaustive
	void keepsNamesAndAddressesWhileAnswersAreChanged() {
		Page page = open(desktop());
		page.navigate("/advice");
		enterHosts(page);
		page.getByLabel("Cluster name").fill("orders");
		page.locator("#hosts-0-address").fill("198.51.100.7");
		page.locator("#back").click();
		page.getByText("1. Questions").click();
		page.getByText("Your environment").click();
		page.locator("#hosts-three").check();
		page.click("#show");
		enterHosts(page);
		assertThat(page.locator("#cluster").inputValue()).isEqualTo("orders");
		assertThat(page.locator("#hosts-0-address").inputValue()).isEqualTo("198.51.100.7");
		assertThat(page.locator("#hosts-1-address").inputValue()).isEmpty();
		page.navigate("/advice");
		enterHosts(page);
		assertThat(page.locator("#cluster").inputValue()).as("begun anew").isEmpty();
	}

	@Test
	@Exhaustive
	void keepsLoadedHostsOnTheWayThroughTheWizard() {
		for (boolean script : List.of(true, false)) {
			Page page = open(desktop().setJavaScriptEnabled(script));
			page.navigate("/change");
			page.locator("#file")
				.setInputFiles(new FilePayload("answers.yaml", "text/yaml",
						"""
								answers: {}
								inventory:
								  vip: 10.8.0.10/24
								  hosts: [{name: vm1, address: 10.8.0.11}, {name: vm2, address: 10.8.0.12}, {name: vm3, address: 10.8.0.13}]
								"""
							.getBytes(StandardCharsets.UTF_8)));
			page.getByText("Open it in the wizard").click();
			page.click("#back");
			page.getByText("1. Questions").click();
			page.click(".topics [value=read-scaling]");
			page.locator("#read-scaling-now").check();
			if (script) {
				page.waitForURL("**read-scaling=now*");
			}
			assertThat(page.url() + page.locator("header nav").innerHTML()).doesNotContain("10.8.0", "vm1");
			page.click("#show");
			assertThat(page.locator("#verdict").textContent()).contains("full design");
			enterHosts(page);
			assertThat(page.locator("#hosts-2-address").inputValue()).isEqualTo("10.8.0.13");
		}
	}

	@Test
	@Exhaustive
	void linkedSectionStaysOpenAfterAReload() {
		Page page = open(desktop());
		page.navigate("/advice");
		enterHosts(page);
		page.reload();
		assertThat(page.locator("#paste > summary").isVisible()).isTrue();
		page.navigate("/rules#two-hosts-have-no-quorum");
		page.reload();
		assertThat(page.locator("#two-hosts-have-no-quorum").isVisible()).isTrue();
	}

	@Test
	@Exhaustive
	void aDoubleClickCreatesOnlyOneReport() {
		Page page = open(desktop());
		page.navigate("/advice");
		enterHosts(page);
		List<String> made = new ArrayList<>();
		page.onResponse((response) -> {
			if (response.request().method().equals("POST")) {
				made.add(String.valueOf(response.headerValue("location")));
			}
		});
		page.evaluate(
				"""
						async () => {
						  const form = document.querySelector('form.inventory');
						  const send = () => fetch(form.action, { method: 'POST', redirect: 'manual', body: new URLSearchParams(new FormData(form)) });
						  await Promise.all([send(), send()]);
						}""");
		assertThat(made).hasSize(2).allMatch((address) -> address.startsWith("/r/"));
		assertThat(made.get(0)).isEqualTo(made.get(1));
	}

	@Test
	@Exhaustive
	void aButtonCopiesTheReportLink() {
		Page page = open(desktop().setPermissions(List.of("clipboard-read", "clipboard-write")));
		page.navigate("/advice");
		create(page);
		assertThat(page.locator("#copy").innerText()).isEqualTo("Copy");
		page.locator("#copy").click();
		page.locator("#copy").getByText("Copied").waitFor();
		assertThat(page.evaluate("() => navigator.clipboard.readText()")).isEqualTo(page.locator("#link").inputValue());
	}

	@Test
	@Exhaustive
	void goingBackRestoresThePreviousAnswers() {
		Page page = open(desktop());
		page.navigate("/advisor?step=environment");
		page.locator("#hosts-three").check();
		page.waitForURL("**hosts=three*");
		page.getByText("Show every question on one page").click();
		page.waitForURL("**step=all*");
		assertThat(page.url()).contains("hosts=three");
		travel(page, "back");
		assertThat(page.locator("#hosts-three").isChecked()).as("after using the browser's Back button").isTrue();
		travel(page, "forward");
		page.getByText("Show one topic at a time").click();
		assertThat(page.locator("[name=hosts]").inputValue()).as("after going back within the page").isEqualTo("three");
	}

	/**
	 * Goes back or forward and waits until the page has settled. Playwright's own methods
	 * fail if the page reloads itself on arrival.
	 */
	private static void travel(Page page, String direction) {
		boolean all = page.url().contains("step=all");
		page.evaluate("direction => { setTimeout(() => history[direction]()); }", direction);
		page.locator("h1", new Page.LocatorOptions().setHasText(all ? "step 5 of 5" : "Your situation")).waitFor();
		page.waitForLoadState(LoadState.NETWORKIDLE);
	}

	private static void walk(Page page) {
		page.navigate("/");
		page.getByText("Start with the questions").click();
		page.locator("#criticality-lab").check();
		page.click("#show");
		// The panel's update also changes the URL, which can end the click's own wait.
		page.locator("#why").waitFor();
		assertThat(page.locator("h1").textContent()).isEqualTo("Your recommendation");
	}

	private static String focused(Page page) {
		return (String) page.evaluate("() => document.activeElement.textContent.trim()");
	}

	private static void tabTo(Page page, String id) {
		for (int press = 0; press < 200; press++) {
			page.keyboard().press("Tab");
			if (id.equals(page.evaluate("() => document.activeElement.id"))) {
				return;
			}
		}
		throw new AssertionError("Keyboard focus never reaches " + id);
	}

	private static void tabToText(Page page, String text) {
		for (int press = 0; press < 300; press++) {
			page.keyboard().press("Tab");
			if (focused(page).startsWith(text)) {
				return;
			}
		}
		throw new AssertionError("Keyboard focus never reaches " + text);
	}

	private static String run(Path folder, String... command) throws IOException, InterruptedException {
		Path output = Files.createTempFile("run", ".txt");
		// Java looks up commands in the parent's PATH, whereas env uses the child's PATH.
		ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of("env"), Stream.of(command)).toList())
			.directory(folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(output.toFile());
		Requirement.SHELL.addTo(builder.environment());
		Process process = builder.start();
		assertThat(process.waitFor(Heavy.HANG_MINUTES, TimeUnit.MINUTES)).isTrue();
		String said = Files.readString(output);
		Files.delete(output);
		assertThat(process.exitValue()).as(said).isZero();
		return said;
	}

	private static String sha256(byte[] bytes) throws NoSuchAlgorithmException {
		return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
	}

	@Test
	@Exhaustive
	void fourStepsFitOneScreenEachAndTheLastFitsTwo() {
		Page page = open(desktop().setViewportSize(1366, 768));
		page.navigate("/advisor");
		for (String next : List.of("sla", "read-scaling", "failure-tolerance", "environment")) {
			assertThat((int) page.evaluate("document.documentElement.scrollHeight")).as("before " + next)
				.isEqualTo(768);
			page.click("#next");
			page.waitForURL("**step=" + next + "*");
		}
		assertThat((int) page.evaluate("document.documentElement.scrollHeight")).isLessThanOrEqualTo(2 * 768);
	}

}
