package dev.pghaadvisor.web;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.RequestOptions;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pastes, types, adds and removes rows in a seeded order. After each move, Copy and both
 * zips have exactly the hosts on screen, or they refuse with a reason.
 */
@Exhaustive
class ShownHostsIT extends BrowserTest {

	private static final String TWO_CLUSTERS = "[prod_db]\np1 ansible_host=10.8.0.11\np2 ansible_host=10.8.0.12\np3 ansible_host=10.8.0.13\n"
			+ "[staging_db]\ns1 ansible_host=10.8.0.21\ns2 ansible_host=10.8.0.22";

	private static final List<String> PASTES = List.of("a 10.8.0.1\nb 10.8.0.2\nc 10.8.0.3", "d 10.8.0.4", TWO_CLUSTERS,
			"db1 10.8.0.31 10.8.0.41\ndb2 10.8.0.32 10.8.0.42\ndb3 10.8.0.33 10.8.0.43", "[db]\ndb[01:03].example.com");

	/** The pasted and typed hosts, and the examples. The virtual IP has three digits. */
	private static final Pattern ADDRESS = Pattern.compile("\\b(10[.]8[.]0|192[.]0[.]2)[.][1-9]\\d?\\b");

	private final Random random = new Random(Long.getLong("advisor.seed", 1));

	private Page page;

	private int typed;

	private int downloads;

	@Test
	void filesHaveTheHostsOnScreen() throws IOException {
		start();
		List<Runnable> moves = new ArrayList<>(List.of(this::typeAddresses, this::typeAddresses, this::typeAddresses,
				this::typeName, () -> press("#add-hosts"), () -> press(".host > [name=editHosts]"),
				() -> press("#settle-paste")));
		PASTES.forEach((text) -> moves.add(() -> paste(text)));
		for (int round = 0; round < Sweep.cases(2, 10); round++) {
			Collections.shuffle(moves, this.random);
			for (Runnable move : moves) {
				move.run();
				assertFilesMatchTheScreen();
			}
		}
		assertThat(this.downloads).isPositive();
	}

	@Test
	void aQuestionStaysWhileTheUserTypesElsewhere() {
		start();
		paste(TWO_CLUSTERS);
		this.page.waitForResponse("**/hosts/drawing", () -> this.page.fill("#cluster", "orders"));
		PlaywrightAssertions.assertThat(this.page.locator("#file-text")).containsText("orders");
		PlaywrightAssertions.assertThat(this.page.locator("#hostList-error")).containsText("s1");
		picture(this.page, "hosts-doubtful-paste");
		press("#settle-paste");
		PlaywrightAssertions.assertThat(this.page.locator("#hosts-4-name")).hasValue("s2");
		paste(PASTES.getFirst());
		picture(this.page, "hosts-undo-paste");
		this.page.click("#undo-paste");
		PlaywrightAssertions.assertThat(this.page.locator("#hosts-4-name")).hasValue("s2");
	}

	private void start() {
		this.page = open(desktop());
		this.page.navigate("/advice/hosts?criticality=internal&backups=own");
		this.page.fill("#vip", "10.8.0.100");
	}

	private void paste(String text) {
		unfold(this.page, "#paste");
		this.page.fill("#hostList", text);
		press("#showHosts");
	}

	/** The script replaces the whole form, so the mark goes with it. */
	private void press(String button) {
		if (this.page.locator(button).count() > 0) {
			this.page.evaluate("() => document.querySelector('#host-table').dataset.old = ''");
			this.page.locator(button).last().evaluate("(button) => button.click()");
			this.page.locator("#host-table:not([data-old])").waitFor();
		}
	}

	private void typeName() {
		this.page.locator(".host [id$=-name]").first().evaluate("(field) => field.value = 'typed'");
	}

	/** Gives up a doubtful paste, and completes the rows. */
	private void typeAddresses() {
		this.page.locator("#hostList").evaluate("(box) => box.value = ''");
		this.page.locator(".host [id$=-address]")
			.all()
			.stream()
			.filter((field) -> field.inputValue().isEmpty())
			.forEach((field) -> field.fill("10.8.0." + (50 + this.typed++ % 50)));
	}

	private void assertFilesMatchTheScreen() throws IOException {
		String form = (String) this.page
			.evaluate("() => new URLSearchParams(new FormData(document.getElementById('hosts'))).toString()");
		Set<String> shown = addresses((String) this.page.evaluate(
				"() => [...document.querySelectorAll('.host [id$=-address]')].map(({ value }) => value).join(' ')"));
		for (String route : List.of("/hosts/file", "/advice/bundle.zip&files=full",
				"/advice/bundle.zip&files=configs")) {
			String path = route.split("&")[0];
			APIResponse response = this.page.request()
				.post(path,
						RequestOptions.create()
							.setHeader("Content-Type", "application/x-www-form-urlencoded")
							.setTimeout(0)
							.setData(form + route.substring(path.length())));
			if (response.headers().get("content-type").startsWith("text/html")) {
				assertThat(response.text()).as(form).containsPattern("id=\"(summary|understood)\"");
				continue;
			}
			this.downloads++;
			assertThat(this.page.inputValue("#hostList")).as(form).isEmpty();
			if (path.endsWith("zip")) {
				assertThat(addresses(answers(response.body()))).as(form).isEqualTo(shown);
			}
			else {
				assertThat(addresses(response.text())).as(form).isNotEmpty().isSubsetOf(shown);
			}
		}
	}

	private static Set<String> addresses(String text) {
		return ADDRESS.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
	}

	private static String answers(byte[] zip) throws IOException {
		try (ZipInputStream files = new ZipInputStream(new ByteArrayInputStream(zip))) {
			ZipEntry file = files.getNextEntry();
			while (!file.getName().endsWith("answers.yaml")) {
				file = files.getNextEntry();
			}
			return new String(files.readAllBytes(), StandardCharsets.UTF_8);
		}
	}

}
