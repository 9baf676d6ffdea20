package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.plan.ClusterPlan;

/** The cluster and scripts of {@link ImportIT}, and a checksum of what they test. */
final class ImportDrills {

	static final Path RECORD = Path.of("src/test/resources/records/import.json");

	static final Map<String, String> CHANGES = Map.of("existing-data", "other", "backups", "host", "pooler",
			"transaction");

	static final Map<String, Object> INVENTORY = Map.of("walDiskGb", 4, "importedRoles", List.of("shop shop"),
			"postgresqlSettings", Map.of("timezone", "Europe/Berlin"));

	private static final Path SCRIPTS = Path.of("src/test/resources/import");

	private static final Pattern TESTED = Pattern.compile(".*import[.]yml|hosts/pg1/.*/(import.*|servers)[.]py");

	private ImportDrills() {
	}

	static ClusterPlan plan() {
		return Persona.MONITORING.plan(CHANGES, INVENTORY);
	}

	static List<String> names() throws IOException {
		return ScriptedDrill.names(SCRIPTS);
	}

	static String script(String name) throws IOException {
		return Files.readString(Path.of("src/test/resources/lab/busy.sh"))
				+ Files.readString(Path.of("src/test/resources/lab/import.sh"))
				+ Files.readString(SCRIPTS.resolve(name + ".sh"));
	}

	static String checksum(String script) {
		return ScriptedDrill.checksum(script, plan(), TESTED);
	}

}
