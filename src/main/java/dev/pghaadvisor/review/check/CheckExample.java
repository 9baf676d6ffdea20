package dev.pghaadvisor.review.check;

import java.util.Map;
import java.util.Objects;

import dev.pghaadvisor.review.paste.Resources;
import tools.jackson.core.type.TypeReference;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * A paste that a check fires on, and a similar one that it passes.
 *
 * @param versions the versions that the paste needs to fire
 */
public record CheckExample(String fires, String passes, Map<String, String> versions) {

	private static final Map<String, CheckExample> ALL = new YAMLMapper().readValue(Resources.text("examples.yaml"),
			new TypeReference<>() {
			});

	public CheckExample {
		versions = (versions != null) ? Map.copyOf(versions) : Map.of();
	}

	public static CheckExample of(ConfigCheck check) {
		return Objects.requireNonNull(ALL.get(check.id()), check.id());
	}

}
