package dev.pghaadvisor.rules;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks that the editor schema has the same keys as the loader. */
class SchemaTests {

	private static final JsonNode SCHEMA = new JsonMapper().readTree(Path.of("rules/rules.schema.json")).get("$defs");

	@ParameterizedTest
	@ValueSource(strings = { "design.yaml", "timers.yaml", "settings.yaml", "warnings.yaml" })
	void everyEntryHasTheKeysThatTheSchemaListsAndRequires(String file) {
		for (JsonNode entry : new YAMLMapper().readTree(Path.of("rules", file))) {
			JsonNode kind = SCHEMA.get(entry.has("setting") ? "setting" : "rule");
			assertThat(names(kind)).as(entry.toString()).containsAll(entry.propertyNames());
			kind.get("required").forEach((key) -> assertThat(entry.propertyNames()).contains(key.asString()));
			assertThat(names(SCHEMA.get("effects"))).containsAll(entry.path("then").propertyNames());
		}
	}

	@Test
	void optionFileKeysMatchTheSchema() {
		JsonNode optionFile = new YAMLMapper().readTree(Path.of("src/test/resources/option-files/pooler.yaml"));
		assertThat(names(SCHEMA.get("optionFile"))).containsExactlyInAnyOrderElementsOf(optionFile.propertyNames());
		for (JsonNode question : optionFile.get("questions")) {
			assertThat(names(SCHEMA.get("question"))).containsAll(question.propertyNames());
			SCHEMA.get("question")
				.get("required")
				.forEach((key) -> assertThat(question.propertyNames()).contains(key.asString()));
		}
	}

	@Test
	void theSchemaListsExactlyTheSupportedEffects() {
		assertThat(names(SCHEMA.get("effects"))).containsExactlyInAnyOrder("require", "suffice", "failover", "favour",
				"set", "warn", "suggest", "block");
	}

	private static Set<String> names(JsonNode kind) {
		return new HashSet<>(kind.get("properties").propertyNames());
	}

}
