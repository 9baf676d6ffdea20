package dev.pghaadvisor.yaml;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link YamlReader}. */
class YamlReaderTests {

	private final YamlReader yaml = new YamlReader();

	/** YAML 1.1 reads "on" and "no" as booleans, and 0755 as 493. */
	@ParameterizedTest
	@ValueSource(
			strings = { "on", "no", "true", "99.9", "99.90", "0755", "1_000", "0x1F", "12:30", "1e3", "2026-12-22" })
	void keepsUnquotedValuesAsWritten(String value) {
		assertThat(this.yaml.read("a.yaml", "key: " + value).path("key").stringValue()).isEqualTo(value);
		assertThat(this.yaml.problems()).isEmpty();
	}

	@Test
	void treatsAnEmptyValueAsMissing() {
		JsonNode root = this.yaml.read("a.yaml", "one:\ntwo: ~\nthree: \"\"");
		assertThat(root.path("one").isNull()).isTrue();
		assertThat(root.path("two").isNull()).isTrue();
		assertThat(root.path("three").stringValue()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			{ a: 1, a: 2 }          | a.yaml:1:9: The key 'a' is used twice
			[&x [1], 2]             | a.yaml:1:2: Anchors aren't allowed: repeat the value
			[*x]                    | a.yaml:1:2: Aliases aren't allowed: repeat the value
			{ a: !!str b }          | a.yaml:1:6: Tags aren't allowed: use plain values
			{ a: [1 }               | a.yaml:1:8: Not YAML: expected
			# only a comment        | a.yaml: The file is empty
			""")
	void reportsForbiddenContentWithItsPosition(String text, String problem) {
		assertThat(this.yaml.read("a.yaml", text).isMissingNode()).isTrue();
		assertThat(this.yaml.problems()).singleElement().asString().startsWith(problem);
	}

	@Test
	void aSecondDocumentIsRejected() {
		this.yaml.read("a.yaml", "a: 1\n---\nb: 2\n");
		assertThat(this.yaml.problems()).singleElement()
			.asString()
			.endsWith("Only one YAML document is allowed per file");
	}

	@Test
	void rejectsDeepNestingImmediately() {
		this.yaml.read("a.yaml", "[".repeat(100_000));
		assertThat(this.yaml.problems()).containsExactly("a.yaml:1:21: Nested deeper than 20 levels");
	}

	@Test
	void rejectsAnOversizedFile() {
		this.yaml.read("a.yaml", "a: " + "x".repeat(600_000));
		assertThat(this.yaml.problems()).containsExactly("a.yaml: The file is longer than 524288 characters");
	}

	@Test
	void reportsEveryInvalidEntry() {
		JsonNode root = this.yaml.read("a.yaml", """
				- { id: one, size: 1, tags: [a] }
				- { id: two, size: big, tags: [a] }
				- { id: three, size: 3, tags: a }
				- { id: four, size: 4 }
				- { id: five, sice: 5, tags: [a] }
				- { id: one, size: 6, tags: [a] }
				- { id: six, size: 6, tag: a, tags: [a] }
				""");
		assertThat(this.yaml.bind(this.yaml.named(root.valueStream(), "id"), Entry.class))
			.containsExactly(new Entry("one", 1, List.of("a")));
		assertThat(this.yaml.problems()).containsExactly("a.yaml:6:3: 'one': This name is already used in a.yaml",
				"a.yaml:2:20: 'two': 'size' needs a whole number", "a.yaml:3:31: 'three': 'tags' needs a list",
				"a.yaml:4:3: 'four': Missing 'tags' beside id, size",
				"a.yaml:5:21: 'five': Unknown key 'sice': did you mean 'size'? (valid: id, size, tags)",
				"a.yaml:7:28: 'six': Unknown key 'tag': did you mean 'tags'? (valid: id, size, tags)");
	}

	record Entry(String id, int size, List<String> tags) {

	}

}
