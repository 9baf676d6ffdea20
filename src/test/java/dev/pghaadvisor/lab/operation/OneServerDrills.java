package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.plan.ClusterPlan;

/** The server and scripts of {@link OneServerIT}, and a checksum of what they test. */
final class OneServerDrills {

	static final Path RECORD = Path.of("src/test/resources/records/one-server.json");

	static final Map<String, String> CHANGES = Map.of("hosts", "one", "backups", "host", "pooler", "transaction",
			"monitoring", "prometheus");

	static final Map<String, Object> INVENTORY = Map.of("walDiskGb", 4);

	private static final Path SCRIPTS = Path.of("src/test/resources/one-server");

	private static final Pattern TESTED = Pattern
		.compile("(drill|reshape|replace|update)[.]yml|plays/apply-patroni[.]yml|hosts/pg1/etc/pg-ha/firewall[.]nft");

	private OneServerDrills() {
	}

	static ClusterPlan plan() {
		return Persona.MONITORING.plan(CHANGES, INVENTORY);
	}

	static List<String> names() throws IOException {
		return ScriptedDrill.names(SCRIPTS);
	}

	static String script(String name) throws IOException {
		return Files.readString(SCRIPTS.resolve(name + ".sh"));
	}

	static String checksum(String script) {
		return ScriptedDrill.checksum(script, plan(), TESTED);
	}

}
