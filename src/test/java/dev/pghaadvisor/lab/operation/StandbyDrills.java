package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.plan.ClusterPlan;

/** The clusters and scripts of {@link StandbyIT}, and a checksum of what they test. */
enum StandbyDrills {

	/**
	 * Three hosts in each site, with synchronous replication inside a site and all
	 * add-ons.
	 */
	SITES(Map.of("sites", "distant", "rpo", "zero", "backups", "host", "pooler", "transaction", "monitoring",
			"prometheus"), "0[1-5].*"),

	FULL(Map.of("sites", "two", "rpo", "seconds", "read-scaling", "now"), "0[124].*"),

	SERVERS(Map.of("hosts", "two", "rpo", "seconds", "rto", "minutes"), "0[12456].*");

	static final Path RECORD = Path.of("src/test/resources/records/standby.json");

	static final Map<String, Object> INVENTORY = Map.of("walDiskGb", 6);

	private static final Path SCRIPTS = Path.of("src/test/resources/standby");

	private static final Pattern TESTED = Pattern
		.compile("promote[.]yml|hosts/pg1/.*/(site.*[.]py|promotion[.]py|pg-ha-may-promote)");

	private final Map<String, String> changes;

	private final String scripts;

	StandbyDrills(Map<String, String> changes, String scripts) {
		this.changes = changes;
		this.scripts = scripts;
	}

	String id() {
		return name().toLowerCase(Locale.ROOT);
	}

	Map<String, String> answers() {
		Map<String, String> answers = new HashMap<>(Persona.MONITORING.answers());
		answers.putAll(this.changes);
		return answers;
	}

	ClusterPlan plan() {
		return Persona.MONITORING.plan(this.changes, INVENTORY);
	}

	List<String> names() throws IOException {
		return ScriptedDrill.names(SCRIPTS).stream().filter((name) -> name.matches(this.scripts)).toList();
	}

	static String script(String name) throws IOException {
		return Files.readString(Path.of("src/test/resources/lab/busy.sh"))
				+ Files.readString(Path.of("src/test/resources/lab/standby.sh"))
				+ Files.readString(SCRIPTS.resolve(name + ".sh"));
	}

	String checksum(String script) {
		return ScriptedDrill.checksum(script, plan(), TESTED);
	}

}
