package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * Output of the README's commands, recorded when a bundle with the example names was
 * deployed. The deployment test writes {@code captured/<shape>.yaml}, a map from the
 * command's key to its output.
 */
final class Captured {

	private static final Map<String, Captured> READ = new ConcurrentHashMap<>();

	private final Map<String, String> outputs;

	Captured(Map<String, String> outputs) {
		this.outputs = Map.copyOf(outputs);
	}

	/** Users can name any number of shapes, so only those with a file are kept. */
	static Captured of(String shape) {
		Captured captured = Objects.requireNonNullElseGet(READ.get(shape), () -> read(shape));
		if (!captured.outputs.isEmpty()) {
			READ.put(shape, captured);
		}
		return captured;
	}

	private static Captured read(String shape) {
		try (InputStream stream = Captured.class.getResourceAsStream("/captured/" + shape + ".yaml")) {
			Map<String, String> outputs = new LinkedHashMap<>();
			if (stream != null) {
				Map<?, ?> map = new Yaml(new SafeConstructor(new LoaderOptions())).load(stream);
				map.forEach((key, value) -> outputs.put(key.toString(), value.toString()));
			}
			return new Captured(outputs);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot read the captured output for " + shape, ex);
		}
	}

	/** A command's recorded output as a README block, or empty if there is none. */
	String block(String command) {
		String output = this.outputs.get(command);
		if (output == null) {
			return "";
		}
		String when = this.outputs.containsKey("recorded") ? " on " + this.outputs.get("recorded") : "";
		return "\nOutput in the lab" + when + ", with example names and addresses:\n\n"
				+ output.stripTrailing().indent(4).replaceAll("(?m)^ +$", "");
	}

}
