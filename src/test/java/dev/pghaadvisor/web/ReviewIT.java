package dev.pghaadvisor.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.FilePayload;
import dev.pghaadvisor.review.Reviews;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Reviews files in a browser, with and without JavaScript. */
@Exhaustive
class ReviewIT extends BrowserTest {

	private static final String SECRET = "Zq7wXk93";

	private static final String PASTE = Reviews.example().replace("<hidden>", SECRET + " # was " + SECRET);

	@Test
	void secretsNeverLeaveTheBrowser() {
		Page page = open(desktop());
		page.navigate("/review");
		page.locator("#paste").fill(PASTE);
		String more = "[databases]\na = host=db password='%1$s x'\n[pgbouncer]\n; admin has %1$s\nlisten stats\n stats auth admin:%1$s\nvrrp_instance b {\nauth_pass %1$s\n}\n"
				+ "scope: orders\nrestapi: {authentication: {username: a, password: %1$s}}\nctl:\n  password: |\n    %1$s\n  auth: a:%1$s\nPATRONI_SUPERUSER_PASSWORD=%1$s\n"
				+ "PATRONI_REWIND_PASSWORD=postgres\n[global]\nrepo1-s3-key=%1$s\nservices:\n  a:\n    environment:\n    - AWS_SECRET_ACCESS_KEY=%1$s\n    - \"PGPASSWORD_ADMIN=%1$s\"\n";
		page.locator("#files")
			.setInputFiles(
					new FilePayload("more.txt", "text/plain", more.formatted(SECRET).getBytes(StandardCharsets.UTF_8)));
		Object sent = page.evaluate("""
				() => new Promise((done) => {
				  const form = document.getElementById('review');
				  window.send = window.fetch;
				  window.fetch = (url, { body }) => new Promise(async () => done(await new Response(body).text()));
				  form.requestSubmit();
				})""");
		assertThat(sent).asString()
			.contains("more.txt", "nopreempt")
			.containsPattern("auth_pass x\\d+hidden")
			.doesNotContain(SECRET);
		assertThat(page.evaluate("(text) => document.getElementById('review').mask(text)",
				"\"app\" \"%1$s\"\n10.4.0.1:5432:*:repl:%1$s\nETCD_USER=root:%1$s\n-----BEGIN KEY-----\n%1$s\n-----END KEY-----\nttl: 30"
					.formatted(SECRET)))
			.asString()
			.endsWith("ttl: 30")
			.doesNotContain(SECRET);
		page.evaluate("() => { window.fetch = window.send; }");
		page.getByText("Review the files").click();
		page.locator("#verdict").waitFor();
		assertThat(page.locator("main").textContent()).contains("The virtual IP stays on a failed service",
				"more.txt, line", "A password is easy to guess");

		// The paste and the first file are still there, and the browser stores neither.
		page.getByText("Add or change files").click();
		page.locator("#files")
			.setInputFiles(
					new FilePayload("postgresql.conf", "text/plain", "fsync = off\n".getBytes(StandardCharsets.UTF_8)));
		page.getByText("Review the files").click();
		page.locator(".risks summary").getByText("A crash can lose committed data").waitFor();
		PlaywrightAssertions.assertThat(page.locator(".risks summary").getByText("postgresql.conf, line 1"))
			.isVisible();
		assertThat(page.locator("main").textContent()).contains("more.txt, line", "paste, line",
				"postgresql.conf, line");
		assertThat(page.evaluate("() => sessionStorage.length + localStorage.length")).isEqualTo(0);
	}

	@Test
	void theFilesStayUntilTheyAreReplacedOrRemoved() {
		Page page = open(dark(phone()));
		page.navigate("/review");
		String member = "scope: a\nname: db#\nrestapi:\n  connect_address: 10.4.0.#:8008\n  password: " + SECRET + "\n";
		String proxy = "listen writes\nbind :5000\noption httpchk GET /replica\nserver db1 10.4.0.1:5432 check port 8008\nserver db2 10.4.0.2:5432 check port 8008\n";
		choose(page, "patroni.yml", member.replace("#", "1"));
		choose(page, "patroni.yml", member.replace("#", "2"));
		choose(page, "haproxy.cfg", proxy);
		choose(page, "all.zip", "PK\3\4");
		page.getByText("Review the files").click();
		page.getByText("all.zip is an archive").waitFor();
		page.locator(".risks summary").getByText("HAProxy sends writes to replicas").click();
		page.getByText("haproxy-role-blind").click();
		page.getByText("This is reported").waitFor();
		page.goBack();
		page.getByText("Only replicas pass that check.").last().waitFor();
		picture(page, "review-wrong-line");
		page.getByText("Deutsch").click();
		page.getByText("Nur Replikate bestehen diese Prüfung.").first().waitFor();
		page.getByText("English").click();
		Page wizard = page.waitForPopup(() -> page.getByText("Does this design fit your needs?").click());
		assertThat(wizard.url()).contains("/advisor?");
		page.getByText("Add or change files").click();
		choose(page, "haproxy.cfg", proxy.replace("/replica", "/primary"));
		choose(page, "patroni.yml", member.replace("#", "2") + "  listen: 0.0.0.0:8008\n");
		page.getByLabel("Remove: all.zip").click();
		PlaywrightAssertions.assertThat(page.locator("#kept li"))
			.containsText(new String[] { "db1", "db2, 10.4.0.2 (replaces", "haproxy.cfg (replaces" });
		picture(page, "review-kept-files");
		page.getByText("Review the files").click();
		PlaywrightAssertions.assertThat(page.locator("main")).not().containsText("haproxy-role-blind");
		assertThat(page.locator("#kept li").count()).isEqualTo(3);
		assertThat(page.evaluate("() => sessionStorage.length + localStorage.length + typeof history.state"))
			.isEqualTo("0number");
	}

	private static void choose(Page page, String name, String text) {
		page.locator("#files")
			.setInputFiles(new FilePayload(name, "text/plain", text.getBytes(StandardCharsets.UTF_8)));
		PlaywrightAssertions.assertThat(page.locator("#files")).hasValue("");
	}

	@Test
	void worksWithoutJavaScriptAndDownloadsTheReview() throws IOException {
		Page page = open(desktop().setJavaScriptEnabled(false));
		page.navigate("/review");
		page.locator("#paste").fill(PASTE + ("#" + "-".repeat(1000) + "\n").repeat(80));
		page.getByText("Review the files").click();
		Path file = page.waitForDownload(() -> page.getByText("Download the review").click()).path();
		assertThat(Files.readString(file)).startsWith("# ")
			.contains("The full design", "weight 2")
			.doesNotContain(SECRET);
		assertThat(page.content()).doesNotContain(SECRET);
		page.navigate("/review/checks/failsafe-off");
		page.goBack();
		assertThat(page.locator("#verdict").textContent()).contains("The full design");
	}

}
