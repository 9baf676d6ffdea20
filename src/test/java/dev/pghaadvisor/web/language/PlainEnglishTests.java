package dev.pghaadvisor.web.language;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that the rules are easy to read, because people rely on them to choose a design.
 */
class PlainEnglishTests {

	private static final Set<String> TEXTS = Set.of("title", "intro", "text", "why", "label", "meaning", "because",
			"lead", "message", "change", "description", "told");

	@ParameterizedTest
	@MethodSource("files")
	void allRuleTextIsPlainEnglish(Path file) throws IOException {
		List<String> faults = new ArrayList<>();
		texts(new Yaml().load(Files.readString(file)), "", (key, text) -> {
			faults.addAll(PlainEnglish.faults(text));
			PlainEnglish.crowded(text).forEach((sentence) -> faults.add("should be two sentences: " + sentence));
		});
		assertThat(faults).isEmpty();
	}

	static Stream<Path> files() throws IOException {
		return Files.list(Path.of("rules")).filter((file) -> file.toString().endsWith(".yaml")).sorted();
	}

	private interface Reader {

		void read(String key, String text);

	}

	private static void texts(Object node, String key, Reader reader) {
		if (node instanceof Map<?, ?> map) {
			map.forEach((name, value) -> texts(value, String.valueOf(name), reader));
		}
		else if (node instanceof List<?> list) {
			list.forEach((value) -> texts(value, key, reader));
		}
		else if (node instanceof String text && TEXTS.contains(key)) {
			reader.read(key, text);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "Nobody waits for it.", "Whoever connects anew is refused.", "What keeps the WAL says ps.",
			"The balancer asks.", "99.9 % of a year.", "It took 26-34 s.", "0 people are on duty.",
			"The virtual address moves." })
	void detectsWordingThatSoundsTranslated(String sentence) {
		assertThat(PlainEnglish.faults("This sentence is fine. " + sentence)).isNotEmpty()
			.allSatisfy((fault) -> assertThat(fault).endsWith(": " + sentence));
	}

	@Test
	void flagsASentenceWithTwoFacts() {
		assertThat(PlainEnglish.crowded("It starts. It stops; it starts.")).containsExactly("It stops; it starts.");
	}

	@Test
	void acceptsTermsFromTheManuals() {
		assertThat(PlainEnglish.faults("What should PostgreSQL log? The load balancer sends 99.9% of all writes "
				+ "to the leader. A failover takes 26–34 s. The rule is nobody-on-duty, and it sets balancer = aws."))
			.isEmpty();
	}

}
