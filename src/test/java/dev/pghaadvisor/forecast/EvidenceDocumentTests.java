package dev.pghaadvisor.forecast;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.CurrentFigures;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.evidence.DesignTable;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.support.PublishedTable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the published figures with the recordings. {@code -Dgoldens=update} rewrites
 * them.
 */
class EvidenceDocumentTests {

	private static final EvidenceDocument DOCUMENT = new EvidenceDocument(
			new Advisor(EvidenceJudge.BOOK, Measurements.bundled()));

	/** Only the Evidence page has the tables after these. */
	private static final int POWER_LOSSES = 2;

	@Test
	void documentMatchesTheRecordings() throws IOException {
		PublishedTable.compare(Path.of("docs/forecast.md"), DOCUMENT.headline());
		for (DesignTable table : DesignTable.of().subList(0, POWER_LOSSES)) {
			PublishedTable.compare(Path.of("docs/simple-or-full.md"), EvidenceDocument.designs(table));
		}
	}

	@Test
	void showsFailedRunsOfCurrentRecordingsOnly() throws IOException {
		String name = "debian-13-simple-3-rpo-seconds.json";
		String json = EvidenceTests.fixture(name);
		Evidence old = Evidence.read(name, json);
		String today = Components.fingerprint(Recommendations.ofRecording(Recommendations.ADVISOR, old).plan());
		Advisor current = advisor(name, Evidence.read(name, json.replace(old.bundleSha256(), today)));
		assertThat(CurrentFigures.of(current).otherSetbacks()).extracting((one) -> one.drill().scenario())
			.contains(Scenario.LEADER_PEERCUT, Scenario.LEADER_VMPAUSE)
			.doesNotContain(Scenario.ETCD_MEMBER_KILL);
		assertThat(CurrentFigures.of(advisor(name, old)).otherSetbacks()).isEmpty();
	}

	private static Advisor advisor(String name, Evidence evidence) {
		return new Advisor(EvidenceJudge.BOOK, Measurements.of(Map.of(name, evidence)));
	}

}
