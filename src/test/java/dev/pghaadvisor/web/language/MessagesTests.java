package dev.pghaadvisor.web.language;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks that the message files, the templates and the rules agree on their keys. */
class MessagesTests {

	private static final Path RESOURCES = Path.of("src/main/resources");

	private static final List<String> AREAS = List.of("evidence", "input", "pages", "plan", "reports", "review");

	private static final KeyUses USES = new KeyUses();

	private static final Pattern ARGUMENT = Pattern.compile("[{](\\d)");

	@ParameterizedTest
	@FieldSource("AREAS")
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
	void everyKeyInTheSourceHasAMessageThatGetsItsArguments() throws IOException {
		Map<String, String> messages = english();
		assertThat(USES.inTemplates()).isNotEmpty().isSubsetOf(messages.keySet());
		assertThat(USES.calls()).hasSizeGreaterThan(500)
			.filteredOn((call) -> !messages.containsKey(call.key()) || arguments(messages.get(call.key())).stream()
				.anyMatch((place) -> Integer.parseInt(place) >= call.arguments()))
			.isEmpty();
	}

	@Test
	void everyMessageIsUsed() throws IOException {
		assertThat(english().keySet().stream().filter((key) -> !USES.names(key))).isEmpty();
		assertThat(USES.names("step.polish-the-servers")).isFalse();
	}

	private static Map<String, String> english() throws IOException {
		Map<String, String> messages = new TreeMap<>();
		for (String area : AREAS) {
			read(area).forEach(
					(key, text) -> assertThat(messages.put((String) key, (String) text)).as(key + " is in two files")
						.isNull());
		}
		return messages;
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
