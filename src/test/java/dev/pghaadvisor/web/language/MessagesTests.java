package dev.pghaadvisor.web.language;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks that the message files, the templates and the rules agree on their keys. */
class MessagesTests {

	private static final Path RESOURCES = Path.of("src/main/resources");

	private static final Pattern ARGUMENT = Pattern.compile("[{](\\d)");

	@ParameterizedTest
	@ValueSource(strings = { "pages", "reports", "review", "plan", "input", "evidence" })
	void everyMessageHasATranslationWithTheSameArguments(String name) throws IOException {
		Properties english = read(name);
		Properties german = read(name + "_de");
		assertThat(german.stringPropertyNames()).containsExactlyInAnyOrderElementsOf(english.stringPropertyNames());
		english.stringPropertyNames()
			.forEach((key) -> assertThat(arguments(german.getProperty(key))).as(key)
				.isEqualTo(arguments(english.getProperty(key))));
	}

	@Test
	void everySentenceInTheRulesHasATranslation() throws IOException {
		assertThat(read("rules_de").stringPropertyNames())
			.containsExactlyInAnyOrderElementsOf(RuleTexts.of(RuleBook.bundled()).keySet());
	}

	@Test
	void theTemplatesUseExactlyTheKeysOfThePages() throws IOException {
		Set<String> used = new TreeSet<>(
				Set.of("source.given", "source.assumed", "source.derived", "source.changed", "source.default"));
		try (Stream<Path> files = Files.walk(RESOURCES.resolve("templates"))) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				Pattern.compile("#[{]([a-z][\\w.-]+)")
					.matcher(Files.readString(file))
					.results()
					.forEach((key) -> used.add(key.group(1)));
				// Some keys are a prefix and an id.
				Set<String> keys = read("pages").stringPropertyNames();
				Pattern.compile("#[{][$][{]'([\\w.-]+)'")
					.matcher(Files.readString(file))
					.results()
					.forEach((prefix) -> keys.stream()
						.filter((key) -> key.startsWith(prefix.group(1)))
						.forEach(used::add));
			}
		}
		assertThat(read("pages").stringPropertyNames()).containsExactlyInAnyOrderElementsOf(used);
	}

	@Test
	void aSitesOwnWordsAreShownAsWritten() {
		String key = "rule.routed-needs-haproxy.because";
		Message shipped = Message.written(key, RuleTexts.of(RuleBook.bundled()).get(key));
		Message both = shipped.then(Message.written(key, "Other words."));
		assertThat(new Translator().render(both, Locale.GERMAN)).contains("Subnetz").endsWith(" Other words.");
		assertThat(new Translator().render(both, Locale.ENGLISH)).isEqualTo(shipped + " Other words.");
	}

	private static Set<String> arguments(String text) {
		return ARGUMENT.matcher(text).results().map((one) -> one.group(1)).collect(Collectors.toSet());
	}

	private static Properties read(String name) throws IOException {
		Properties properties = new Properties();
		properties.load(new StringReader(Files.readString(RESOURCES.resolve("messages/" + name + ".properties"))));
		return properties;
	}

}
