package dev.pghaadvisor.forecast;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.Measurements;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks {@code docs/evidence.md} against the files in its folder. */
class EvidenceDocumentTests {

	private static final Path README = Path.of("docs", "evidence.md");

	@Test
	void documentMatchesTheRecordings() throws IOException {
		String text = new EvidenceDocument().text(Measurements.bundled());
		if (System.getProperty("goldens", "").equals("update")) {
			Files.writeString(README, text);
		}
		assertThat(Files.readString(README)).isEqualTo(text);
	}

	@Test
	void showsATablePerRecordingAndMarksFailedRuns() throws IOException {
		String name = "debian-13-simple-3-rpo-seconds.json";
		Measurements measurements = Measurements.of(Map.of(name, Evidence.read(name, EvidenceTests.fixture(name))));
		assertThat(new EvidenceDocument().text(measurements))
			.contains("## simple-3 on Debian 13, ttl 30 s, asynchronous", "- Commits: don't wait for standbys",
					"**3 runs, 1 failed**", "<br>**1 of 3 runs failed:** The address was on two hosts for 0.8 s. | ",
					"| doesn't apply |", "src/main/resources/evidence/" + name)
			.doesNotContain("Nothing has been recorded yet");
	}

}
