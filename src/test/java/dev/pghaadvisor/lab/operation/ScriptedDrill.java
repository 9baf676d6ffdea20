package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.lab.drill.Stage;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.support.Output;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A drill that runs as a shell script on the admin's machine. */
final class ScriptedDrill {

	/** Prefix of the output lines to record. */
	private static final String FIGURE = "= ";

	/** The figure that holds a drill's checksum. */
	static final String CHECKSUM = "checksum";

	private ScriptedDrill() {
	}

	/**
	 * Covers a drill's script and the bundle's files that it tests, so that its record
	 * can be marked as stale.
	 */
	static String checksum(String script, ClusterPlan plan, Pattern tested) {
		CRC32 sum = new CRC32();
		sum.update(script.getBytes(StandardCharsets.UTF_8));
		new TreeMap<>(Components.bundle(plan, Map.of()).files()).forEach((path, file) -> {
			if (tested.matcher(path).matches()) {
				sum.update(file.bytes());
			}
		});
		return HexFormat.of().toHexDigits((int) sum.getValue());
	}

	/** The scripts in a folder, in the order in which they run. */
	static List<String> names(Path folder) throws IOException {
		try (Stream<Path> scripts = Files.list(folder)) {
			return scripts.map((script) -> script.getFileName().toString().replace(".sh", "")).sorted().toList();
		}
	}

	/** Saves a script that records its checksum first. */
	static void give(Servers servers, String script, String checksum) throws IOException {
		give(servers, "echo '" + FIGURE + CHECKSUM + ": " + checksum + "'\n" + script);
	}

	/** Saves the script as {@code drill.sh}, with the shared functions prepended. */
	static void give(Servers servers, String script) throws IOException {
		servers.give("drill.sh", (Files.readString(Path.of("src/test/resources/lab/add-ons.sh")) + script)
			.getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * Runs a script, and meanwhile performs the actions that it can't run over SSH.
	 * @param address finds a host's address by its name
	 */
	static Output run(Servers servers, Supplier<Output> script, UnaryOperator<String> address) {
		servers.as(": >request").run().orThrow();
		CompletableFuture<Output> running = CompletableFuture.supplyAsync(script);
		while (!running.isDone()) {
			String[] request = new String(servers.take("request"), StandardCharsets.UTF_8).strip().split(" ");
			if (request.length > 1) {
				String host = request[1];
				switch (request[0]) {
					case "power-off" -> servers.powerOff(host);
					case "power-on" -> servers.powerOn(host, address.apply(host));
					case "replace" -> servers.replace(host, address.apply(host));
					case "cut" -> servers.network().cut(host);
					case "heal" -> servers.network().heal(host);
					default -> throw new IllegalArgumentException("The lab can't " + request[0]);
				}
				servers.give("request", new byte[0]);
			}
			Stage.pause(0.2);
		}
		return running.join();
	}

	/** Overwrites a drill's recorded result, even if the drill failed. */
	static void record(Path file, String shape, String name, Output output) throws IOException {
		JsonMapper json = JsonMapper.shared();
		ObjectNode all = Files.exists(file) ? (ObjectNode) json.readTree(file) : json.createObjectNode();
		ObjectNode drill = all.withObjectProperty(shape).putObject(name);
		drill.put("date", LocalDate.now(ZoneOffset.UTC).toString()).put("passed", !output.failed());
		output.text()
			.lines()
			.filter((line) -> line.startsWith(FIGURE))
			.map((line) -> line.substring(FIGURE.length()).split(": ", 2))
			.forEach((figure) -> drill.put(figure[0], figure[1]));
		Files.writeString(file, all.toPrettyString() + "\n");
		System.out.println("drill " + name + ": " + drill);
		output.orThrow();
	}

}
