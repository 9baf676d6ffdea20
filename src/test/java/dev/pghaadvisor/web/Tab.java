package dev.pghaadvisor.web;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.options.RequestOptions;

/**
 * Moves through the wizard. Playwright's own waiting fails for a page that is cached, or
 * that replaces itself with a newer draft.
 */
record Tab(Page page) {

	Tab {
		page.addInitScript("""
				addEventListener('pageshow', ({ persisted }) => {
				  sessionStorage.shown = Number(sessionStorage.shown ?? 0) + 1;
				  sessionStorage.cached = Number(sessionStorage.cached ?? 0) + persisted;
				});""");
	}

	/** Runs a script that leaves the page, and waits for the page that stays. */
	void go(String script) {
		Object before = this.page.evaluate("Number(sessionStorage.shown)");
		this.page.evaluate("setTimeout(() => { " + script + " })");
		this.page.waitForCondition(() -> holds(
				"sessionStorage.shown > " + before + " && document.readyState === 'complete' && !document.body.inert"));
	}

	void follow(String selector) {
		go("document.querySelector(`" + selector + "`).click()");
	}

	/** Goes to a step by the step bar. */
	void toStep(int step) {
		if (step != step()) {
			follow(".steps > :nth-child(" + step + ")");
		}
	}

	int step() {
		return (int) this.page
			.evaluate("[...document.querySelectorAll('.steps > *')].findIndex((step) => step.ariaCurrent) + 1");
	}

	boolean holds(String condition) {
		try {
			return Boolean.TRUE.equals(this.page.evaluate(condition));
		}
		catch (PlaywrightException ex) {
			// The page is being replaced.
			return false;
		}
	}

	/** The values that the page's own form would send, by their names. */
	@SuppressWarnings("unchecked")
	Map<String, String> form() {
		return (Map<String, String>) this.page
			.evaluate("Object.fromEntries(new FormData(document.querySelector('#questions, #hosts')))");
	}

	@SuppressWarnings("unchecked")
	List<String> texts(String selector) {
		return (List<String>) this.page
			.evaluate("(selector) => [...document.querySelectorAll(selector)].map((one) => one.textContent)", selector);
	}

	/** Sends the page's form as a button would, but stays on the page. */
	APIResponse send(String route, String button) {
		String body = (String) this.page.evaluate("""
				() => {
				  const fields = new URLSearchParams(new FormData(document.querySelector('#questions, #hosts')));
				  fields.set('_csrf', document.querySelector('#draft [name=_csrf]').value);
				  return fields.toString();
				}""");
		return this.page.request()
			.post(route,
					RequestOptions.create()
						.setHeader("Content-Type", "application/x-www-form-urlencoded")
						.setData(body + "&" + button));
	}

	Map<String, String> zip(String kind) throws IOException {
		return Forms.unzipped(send("/advice/bundle.zip", "files=" + kind).body());
	}

}
