package dev.pghaadvisor.advice;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Pairwise;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.questionnaire.Option;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Every question must affect the report. */
@Exhaustive
class NoAnswerIsIgnoredTests {

	private static final RuleBook BOOK = RuleBook.bundled();

	private static final Advisor ADVISOR = new Advisor(BOOK, Measurements.bundled());

	private static final List<Map<String, String>> ANSWERS = Pairwise.of(BOOK.questionnaire());

	static Stream<Question> questions() {
		return BOOK.questionnaire().questions().stream();
	}

	@ParameterizedTest
	@MethodSource("questions")
	void everyOptionChangesTheReport(Question question) {
		List<Option> options = question.options();
		for (int option = 1; option < options.size(); option++) {
			String one = options.get(option - 1).id();
			String other = options.get(option).id();
			assertThat(ANSWERS).as(question.id() + ": " + one + " or " + other)
				.anyMatch((answers) -> !seen(ADVISOR, answers, question, one)
					.equals(seen(ADVISOR, answers, question, other)));
		}
	}

	@Test
	void detectsAnUnusedQuestion(@TempDir Path folder) throws Exception {
		try (Stream<Path> files = Files.list(Path.of("rules"))) {
			for (Path file : files.toList()) {
				Files.copy(file, folder.resolve(file.getFileName()));
			}
		}
		Files.writeString(folder.resolve("questionnaire.yaml"), """
				    - id: colour
				      kind: circumstance
				      text: Which colour do the hosts have?
				      why: Nobody knows.
				      options:
				        - { id: blue, label: Blue, meaning: "1 colour." }
				        - { id: green, label: Green, meaning: "1 colour." }
				      default: blue
				      not-sure: { option: blue, because: "It does not matter." }
				""", StandardOpenOption.APPEND);
		RuleBook book = RuleBook.load(folder, SupportedChoices.ALL);
		Advisor advisor = new Advisor(book, Measurements.bundled());
		Question colour = book.questionnaire().question("colour");
		assertThat(ANSWERS).allMatch(
				(answers) -> seen(advisor, answers, colour, "blue").equals(seen(advisor, answers, colour, "green")));
	}

	/**
	 * Returns the visible results: recommendation, reasons, settings, warnings and
	 * numbers.
	 */
	private static List<Object> seen(Advisor advisor, Map<String, String> answers, Question question, String option) {
		Map<String, String> changed = new HashMap<>(answers);
		changed.put(question.id(), option);
		Recommendation recommendation = advisor.consult(changed, Map.of());
		return List.of(String.valueOf(recommendation.advice().design()),
				recommendation.advice().findings().stream().map(Finding::rule).toList(),
				recommendation.explanation()
					.sizeOptions()
					.stream()
					.map((sizeOption) -> sizeOption.availability().target())
					.toList(),
				recommendation.advice().settings().asMap(),
				recommendation.warnings().stream().map((each) -> each.message().english()).toList(),
				recommendation.advice().blockers().stream().map((each) -> each.message().english()).toList(),
				recommendation.explanation()
					.sizeOptions()
					.stream()
					.map((sizeOption) -> sizeOption.shape().id())
					.toList(),
				(recommendation.plan() != null) ? recommendation.plan().postgres().settings() : List.of());
	}

}
