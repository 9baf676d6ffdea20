package dev.pghaadvisor.review.check;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;

import tools.jackson.core.type.TypeReference;
import tools.jackson.dataformat.yaml.YAMLMapper;

import org.springframework.core.io.ClassPathResource;

/**
 * A paste that a check fires on, and a similar one that it passes.
 *
 * @param versions the versions that the paste needs to fire
 */
public record CheckExample(String fires, String passes, Map<String, String> versions) {

	private static final Map<String, CheckExample> ALL = read();

	public CheckExample {
		versions = (versions != null) ? Map.copyOf(versions) : Map.of();
	}

	public static CheckExample of(ConfigCheck check) {
		return Objects.requireNonNull(ALL.get(check.id()), check.id());
	}

	private static Map<String, CheckExample> read() {
		try (InputStream file = new ClassPathResource("review/examples.yaml").getInputStream()) {
			return new YAMLMapper().readValue(file, new TypeReference<Map<String, CheckExample>>() {
			});
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot read the examples of the checks", ex);
		}
	}

}
