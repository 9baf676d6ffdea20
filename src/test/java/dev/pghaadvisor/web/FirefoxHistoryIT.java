package dev.pghaadvisor.web;

import java.io.IOException;
import java.nio.file.Path;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Plays the journeys in Firefox, with its page cache on. */
@Exhaustive
@Requires({ Requirement.CHROMIUM, Requirement.FIREFOX })
class FirefoxHistoryIT extends HistoryJourneys {

	private static Firefox firefox;

	@BeforeAll
	static void startFirefox(@TempDir Path profile) throws IOException {
		firefox = new Firefox(profile);
	}

	@AfterAll
	static void stopFirefox() {
		if (firefox != null) {
			firefox.close();
		}
	}

	@Override
	Tab newTab() {
		return firefox.newTab(desktop().baseURL.replace("localhost", "127.0.0.1"));
	}

}
