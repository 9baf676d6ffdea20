package dev.pghaadvisor.bundle;

import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Captured}. */
class CapturedTests {

	@Test
	void capturedOutputIsShownUnchanged() {
		Captured captured = new Captured(Map.of("list", "+ Cluster\n| pg1\n", "recorded", "2026-01-02"));
		assertThat(captured.block("list")).isEqualTo("\nOutput in the lab on 2026-01-02, with example names and "
				+ "addresses:\n\n    + Cluster\n    | pg1\n");
	}

	@Test
	void missingOutputIsLeftOut() {
		assertThat(new Captured(Map.of("recorded", "2026-01-02")).block("list")).isEmpty();
		assertThat(Captured.of("no-such-footprint").block("list")).isEmpty();
	}

}
