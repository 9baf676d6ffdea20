package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The clusters and scripts of {@link ReshapeIT}, and a checksum of what they test. */
enum ReshapeDrills {

	/**
	 * Starts from the bundle that commit c7441740 generated, with a pooler and backups in
	 * S3.
	 */
	GROWING(Map.of("pg1", "11", "pg2", "12", "pg3", "13", "pg4", "14")),

	/** Two database hosts use an etcd that needs a client certificate and a password. */
	EXISTING_ETCD(Map.of("pg1", "11", "pg2", "12", "pg3", "13", "lb1", "31", "lb2", "32", "lb3", "33", "dcs", "51"));

	static final Path RECORD = Path.of("src/test/resources/records/reshape.json");

	private static final Path SCRIPTS = Path.of("src/test/resources/reshape");

	private static final Pattern TESTED = Pattern.compile("re(shape|place)[.]yml|plays/reshape_.*");

	private final Map<String, String> addresses = new TreeMap<>();

	ReshapeDrills(Map<String, String> octets) {
		octets.forEach((name, octet) -> this.addresses.put(name, "192.0.2." + octet));
	}

	String id() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	Map<String, String> addresses() {
		return this.addresses;
	}

	List<String> names() throws IOException {
		return ScriptedDrill.names(SCRIPTS.resolve(id()));
	}

	String script(String name) throws IOException {
		return Files.readString(Path.of("src/test/resources/lab/busy.sh"))
				+ Files.readString(Path.of("src/test/resources/lab/reshape.sh"))
				+ Files.readString(SCRIPTS.resolve(id()).resolve(name + ".sh"));
	}

	static String checksum(String script) {
		return ScriptedDrill.checksum(script, BusyDrills.plan(), TESTED);
	}

}
