package dev.pghaadvisor.questionnaire;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * {@link Answers#is} returns false for an unknown question or option, so a typo in a call
 * would turn off its branch without an error.
 */
class AnswerLiteralsTests {

	private static final Pattern CALL = Pattern.compile("\\bis\\(((?:[^()]++|\\([^()]*+\\))++)\\)");

	private static final Questionnaire QUESTIONNAIRE = RuleBook.bundled().questionnaire();

	@ParameterizedTest
	@CsvSource({ "src/main/java, .java", "src/bundle/templates, .jte", "src/main/jte, .jte" })
	void everyCallNamesARealQuestionAndItsOptions(Path folder, String suffix) throws IOException {
		List<String> mistakes = new ArrayList<>();
		try (Stream<Path> files = Files.walk(folder)) {
			List<Path> sources = files.filter((file) -> file.toString().endsWith(suffix)).toList();
			assertThat(sources).isNotEmpty();
			for (Path source : sources) {
				mistakes(Files.readString(source)).forEach((call) -> mistakes.add(source + ": " + call));
			}
		}
		assertThat(mistakes).isEmpty();
	}

	@Test
	void findsTyposInLiteralsAndConstants() {
		assertThat(mistakes("""
				String MODE = "replicaton";
				a.is("rto", "hour") && a.is(one.id(), "zero") && a.is("rto", option) && host.is(Role.ETCD)
				a.is("rtoo", option) || a.is("rto", "hour", "zero") || a.is(one.id(), "zer0") || a.is(MODE, "strict")
				""")).containsExactly("is(\"rtoo\", option)", "is(\"rto\", \"hour\", \"zero\")",
				"is(one.id(), \"zer0\")", "is(MODE, \"strict\")");
	}

	private static List<String> mistakes(String source) {
		return CALL.matcher(source)
			.results()
			.filter((call) -> !exists(
					Stream.of(call.group(1).split(",")).map((argument) -> literal(argument.strip(), source)).toList()))
			.map(MatchResult::group)
			.toList();
	}

	/** If the question is a variable, any question can offer the options. */
	private static boolean exists(List<Optional<String>> arguments) {
		List<String> options = arguments.stream().skip(1).flatMap(Optional::stream).toList();
		return QUESTIONNAIRE.questions()
			.stream()
			.filter((question) -> arguments.getFirst().map(question.id()::equals).orElse(true))
			.anyMatch((question) -> question.options().stream().map(Option::id).toList().containsAll(options));
	}

	/** Returns the text of a literal, or of a constant in the same file. */
	private static Optional<String> literal(String argument, String source) {
		return argument.matches("[A-Z_]+") ? first("\\bString " + argument + " = \"([^\"]*)\";", source)
				: first("\"([^\"]*)\"", argument);
	}

	private static Optional<String> first(String pattern, String text) {
		return Pattern.compile(pattern).matcher(text).results().map((match) -> match.group(1)).findFirst();
	}

}
