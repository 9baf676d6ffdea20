package dev.pghaadvisor.lab.record;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import dev.pghaadvisor.forecast.evidence.Measurements;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link EvidenceFolder}. */
class EvidenceFolderTests {

	@Test
	void eachClusterHasOneRecording() {
		assertThat(Measurements.bundled().files().values()).map(EvidenceFolder::cluster).doesNotHaveDuplicates();
	}

	@Test
	void aRecordingOnlyReplacesThatOfTheSameCluster(@TempDir Path folder) throws IOException {
		String json = Files.readString(Path.of("src/test/resources/evidence-fixtures/debian-13-simple-3.json"));
		Files.writeString(folder.resolve("old.json"), json);
		Files.writeString(folder.resolve("other.json"), json.replaceFirst("\"ttl\": \\d+", "\"ttl\": 99"));
		EvidenceFolder.removeReplacedBy(Files.writeString(folder.resolve("new.json"), json));
		assertThat(folder.toFile().list()).containsExactlyInAnyOrder("new.json", "other.json");
	}

}
