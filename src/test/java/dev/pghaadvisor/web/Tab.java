package dev.pghaadvisor.web;

import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Moves through the wizard in any browser. It only uses scripts, because Playwright's own
 * waiting fails for a page that is cached, or that replaces itself with a newer draft.
 */
abstract class Tab {

	/** Every page runs this first. */
	static final String ON_EVERY_PAGE = "addEventListener('pageshow', ({ persisted }) => { window.shown = true; window.cached = persisted; })";

	private static final String FORM = "new FormData(document.querySelector('#questions, #hosts'))";

	private boolean usedCache;

	/**
	 * Evaluates an expression whose result is a string, or a promise of one.
	 * @throws IllegalStateException if it fails, or the page is being replaced
	 */
	abstract String evaluate(String expression);

	/** Opens a path as the address bar does. */
	abstract void open(String path);

	/** Clicks a button, and returns the file that the browser saves. */
	abstract byte[] download(String button) throws IOException;

	abstract Tab another();

	abstract void bringToFront();

	/** The URLs that the browser has requested. */
	abstract List<String> requests();

	static void waitFor(String what, BooleanSupplier condition) {
		Awaitility.await(what).pollInSameThread().atMost(Duration.ofMinutes(2)).until(condition::getAsBoolean);
	}

	void waitUntil(String condition) {
		waitFor(condition, () -> {
			try {
				return holds(condition);
			}
			catch (IllegalStateException ex) {
				// The page is being replaced.
				return false;
			}
		});
	}

	/** Runs a script that leaves the page, and waits for the page that stays. */
	void go(String script) {
		run("window.shown = false; setTimeout(() => { " + script + " }, 50)");
		waitForPage();
		this.usedCache |= holds("window.cached");
	}

	void waitForPage() {
		waitUntil("window.shown && !document.body.inert");
	}

	boolean usedCache() {
		return this.usedCache;
	}

	void follow(String selector) {
		assertThat(texts(selector)).as(selector).isNotEmpty();
		go(element(selector) + ".click()");
	}

	void click(String selector) {
		run(element(selector) + ".click()");
	}

	void fill(String id, String value) {
		String field = element("#" + id);
		waitUntil(field);
		run(field + ".value = `" + value + "`; " + field + ".dispatchEvent(new Event('input', { bubbles: true }))");
	}

	/** Goes to a step by the step bar. */
	void toStep(int step) {
		if (step != step()) {
			follow(".steps > :nth-child(" + step + ")");
		}
	}

	/** The button of a topic's step. */
	static String topic(int number) {
		return ".topics > :nth-child(" + number + ")";
	}

	/** The current step, or 0 outside the wizard. */
	int step() {
		return value("[...document.querySelectorAll('.steps > *')].findIndex((step) => step.ariaCurrent) + 1").asInt();
	}

	int placeInHistory() {
		return value("navigation.currentEntry.index").asInt();
	}

	boolean holds(String condition) {
		return value("Boolean(" + condition + ")").asBoolean();
	}

	/** The values that the page's own form would send, by their names. */
	Map<String, String> form() {
		Map<String, String> form = new HashMap<>();
		value("Object.fromEntries(" + FORM + ")").forEachEntry((name, value) -> form.put(name, value.asString()));
		return form;
	}

	List<String> texts(String selector) {
		return value("[...document.querySelectorAll(`" + selector + "`)].map((one) => one.textContent)").valueStream()
			.map(JsonNode::asString)
			.toList();
	}

	Map<String, String> zip(String kind) throws IOException {
		String zip = evaluate(post("/advice/bundle.zip", "files", kind) + """
				.then((response) => response.arrayBuffer())
				.then((zip) => btoa(Array.from(new Uint8Array(zip), (byte) => String.fromCharCode(byte)).join('')))""");
		return Forms.unzipped(Base64.getDecoder().decode(zip));
	}

	/** Shares the page's draft, and reads a file behind the new link. */
	String sharedFile(String path) {
		return evaluate(post("/reports", "addresses", "with") + ".then(({ url }) => fetch(url + '/files/" + path
				+ "')).then((file) => file.text())");
	}

	/** Sends the page's form as a button would, but stays on the page. */
	private static String post(String route, String name, String value) {
		return """
				(() => {
				  const body = new URLSearchParams(%s);
				  body.set('_csrf', document.querySelector('[name=_csrf]').value);
				  body.set('%s', '%s');
				  return fetch('%s', { method: 'POST', body });
				})()""".formatted(FORM, name, value, route);
	}

	private void run(String statements) {
		evaluate("(() => { " + statements + "; return ''; })()");
	}

	private JsonNode value(String expression) {
		return JsonMapper.shared().readTree(evaluate("JSON.stringify(" + expression + ")"));
	}

	private static String element(String selector) {
		return "document.querySelector(`" + selector + "`)";
	}

}
