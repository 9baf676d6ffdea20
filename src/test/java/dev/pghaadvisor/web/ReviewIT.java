package dev.pghaadvisor.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import com.microsoft.playwright.Page;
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
		assertThat(sent).asString().contains("more.txt", "auth_pass <hidden-3>", "nopreempt").doesNotContain(SECRET);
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
		assertThat(page.locator("main").textContent()).contains("more.txt, line", "paste, line",
				"postgresql.conf, line");
		assertThat(page.evaluate("() => sessionStorage.length + localStorage.length")).isEqualTo(0);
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
	}

}
