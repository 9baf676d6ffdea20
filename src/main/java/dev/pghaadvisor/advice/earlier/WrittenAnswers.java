package dev.pghaadvisor.advice.earlier;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.InvalidAnswersException;
import dev.pghaadvisor.questionnaire.Option;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;
import org.apache.commons.io.function.Uncheck;
import tools.jackson.core.type.TypeReference;
import tools.jackson.dataformat.yaml.YAMLMapper;

import org.springframework.core.io.ClassPathResource;

/**
 * Finds the answers that were deleted from a generated answers.yaml. The default of such
 * a question could weaken the running cluster, for example by turning off strict mode.
 */
public final class WrittenAnswers {

	private static final List<Release> RELEASES = read();

	private WrittenAnswers() {
	}

	/**
	 * @throws InvalidAnswersException if the file lacks an answer that its rules always
	 * wrote
	 */
	public static void requireAll(RuleBook book, Map<String, String> answers, String rulesVersion) {
		List<InputError> gaps = written(book, rulesVersion).filter((question) -> !answers.containsKey(question.id()))
			.map(WrittenAnswers::gap)
			.toList();
		if (!gaps.isEmpty()) {
			throw new InvalidAnswersException(gaps);
		}
	}

	/** Adds the defaults that a stored report omits, and that a file would state. */
	public static Map<String, String> withDefaults(RuleBook book, Map<String, String> answers, String rulesVersion) {
		Map<String, String> all = new LinkedHashMap<>(answers);
		written(book, rulesVersion).forEach((question) -> all.putIfAbsent(question.id(), question.defaultOption()));
		return all;
	}

	private static Stream<Question> written(RuleBook book, String rulesVersion) {
		Stream<Question> questions = book.questionnaire().questions().stream();
		if (rulesVersion.equals(book.version())) {
			return questions;
		}
		Set<String> asked = askedBy(rulesVersion);
		return questions.filter((question) -> asked.contains(question.id()));
	}

	/** Other rules than today's and a release's can have lacked any question. */
	private static Set<String> askedBy(String rulesVersion) {
		Set<String> asked = new HashSet<>();
		for (Release release : RELEASES) {
			asked.addAll(release.added());
			if (release.rules().equals(rulesVersion)) {
				return asked;
			}
		}
		return Set.of();
	}

	private static InputError gap(Question question) {
		return InputError.among(question.id(), Message.of("input.deleted-answer", question.id()),
				question.options().stream().map(Option::id).toList());
	}

	private static List<Release> read() {
		byte[] yaml = Uncheck.get(
				new ClassPathResource("/released-questions.yaml", WrittenAnswers.class)::getContentAsByteArray,
				() -> "Cannot read released-questions.yaml");
		return new YAMLMapper().readValue(yaml, new TypeReference<List<Release>>() {
		});
	}

	private record Release(String release, String rules, List<String> added) {
	}

}
