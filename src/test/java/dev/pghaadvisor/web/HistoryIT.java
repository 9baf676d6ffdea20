package dev.pghaadvisor.web;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

import com.google.gson.JsonObject;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

/** Plays the journeys in Chromium. */
@Exhaustive
@ExtendWith(ShuffledJourneysOnly.class)
class HistoryIT extends HistoryJourneys {

	@Override
	Tab newTab() {
		return new ChromiumTab(openWithPageCache(desktop()));
	}

	@Test
	void everyMoveKeepsTheDraftWithoutThePageCache() throws IOException {
		Tab tab = new ChromiumTab(open(desktop()));
		playShuffledMoves(tab, SEED + 1);
		assertThat(tab.usedCache()).isFalse();
	}

	private final class ChromiumTab extends Tab {

		private final Page page;

		private final CDPSession session;

		private final List<String> requests = new ArrayList<>();

		ChromiumTab(Page page) {
			// Leaving the questions cancels their live request.
			expectComplaint("htmx:");
			this.page = page;
			this.session = page.context().newCDPSession(page);
			page.addInitScript(ON_EVERY_PAGE);
			page.onRequest((request) -> this.requests.add(request.url()));
		}

		@Override
		String evaluate(String expression) {
			// Playwright's evaluate counts as a click. A loading page would then add a
			// history entry instead of replacing its own.
			JsonObject command = new JsonObject();
			command.addProperty("expression", expression);
			command.addProperty("awaitPromise", true);
			try {
				JsonObject reply = this.session.send("Runtime.evaluate", command);
				if (reply.has("exceptionDetails")) {
					throw new IllegalStateException(expression + " failed: " + reply);
				}
				return reply.getAsJsonObject("result").get("value").getAsString();
			}
			catch (PlaywrightException ex) {
				throw new IllegalStateException(ex);
			}
		}

		@Override
		void open(String path) {
			this.page.navigate(path);
		}

		@Override
		byte[] download(String button) throws IOException {
			return Files.readAllBytes(this.page.waitForDownload(() -> click(button)).path());
		}

		@Override
		Tab another() {
			return new ChromiumTab(newTab(this.page.context()));
		}

		@Override
		void bringToFront() {
			this.page.bringToFront();
		}

		@Override
		List<String> requests() {
			return this.requests;
		}

	}

}
