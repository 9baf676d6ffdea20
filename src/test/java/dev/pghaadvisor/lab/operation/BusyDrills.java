package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.lab.machine.S3Server;
import dev.pghaadvisor.plan.ClusterPlan;

/** The cluster and scripts of {@link BusyIT}, and a checksum of what they test. */
final class BusyDrills {

	static final Path RECORD = Path.of("src/test/resources/records/busy.json");

	static final Map<String, Object> INVENTORY = Map.of("walDiskGb", 8, "s3Endpoint", S3Server.ENDPOINT, "s3Bucket",
			"backups");

	/** Replication is asynchronous, so that electing the wrong member loses commits. */
	private static final Map<String, String> CHANGES = Map.of("backups", "s3", "monitoring", "none", "rpo", "seconds");

	private static final Path SCRIPTS = Path.of("src/test/resources/busy");

	private static final Pattern TESTED = Pattern
		.compile("(restore|cancel-restore|rehearse|recover|tasks/(follow|undo-restore))[.]yml"
				+ "|hosts/pg1/.*/(pgbackrest[.]conf|pg-ha-pgbackrest"
				+ "|(backup|config|copies|jobs|member|phases|repository|restore|system|tables)[.]py)");

	private BusyDrills() {
	}

	static Map<String, String> answers() {
		Map<String, String> answers = new HashMap<>(Persona.WIKI.answers());
		answers.putAll(CHANGES);
		return answers;
	}

	static ClusterPlan plan() {
		return Persona.WIKI.plan(CHANGES, INVENTORY);
	}

	static List<String> names() throws IOException {
		return ScriptedDrill.names(SCRIPTS);
	}

	/** Returns a drill's script with the functions that only these drills use. */
	static String script(String name) throws IOException {
		return Files.readString(Path.of("src/test/resources/lab/busy.sh"))
				+ Files.readString(SCRIPTS.resolve(name + ".sh"));
	}

	/** Covers the script and the bundle's files for backups and restores. */
	static String checksum(String script) {
		return ScriptedDrill.checksum(script, plan(), TESTED);
	}

}
