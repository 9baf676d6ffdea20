package dev.pghaadvisor.lab.record;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import dev.pghaadvisor.forecast.evidence.Evidence;

/** Where the lab keeps its recordings, one for each cluster. */
final class EvidenceFolder {

	private EvidenceFolder() {
	}

	static Path fileOf(RecordedCluster cluster) {
		return Path.of("src/main/resources/evidence", cluster.name() + ".json");
	}

	/** What makes two recordings the same cluster, whatever their answers were. */
	static List<Object> cluster(Evidence evidence) {
		return List.of(evidence.shape(), evidence.timers(), evidence.altered());
	}

	/**
	 * Several presets can lead to one cluster, so its earlier recording can have another
	 * name.
	 */
	static void removeReplacedBy(Path file) throws IOException {
		List<Object> cluster = cluster(read(file));
		try (DirectoryStream<Path> others = Files.newDirectoryStream(file.getParent(), "*.json")) {
			for (Path other : others) {
				if (!other.equals(file) && cluster(read(other)).equals(cluster)) {
					Files.delete(other);
				}
			}
		}
	}

	private static Evidence read(Path file) throws IOException {
		return Evidence.read(file.toString(), Files.readString(file));
	}

}
