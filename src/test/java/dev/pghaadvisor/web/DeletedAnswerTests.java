package dev.pghaadvisor.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Sample;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.InvalidAnswersException;
import dev.pghaadvisor.request.AnswersYaml;
import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.contentOf;

/** A line that is deleted from a generated answers.yaml must not become a default. */
@PagesTest
class DeletedAnswerTests {

	private static final RuleBook RULES = RuleBook.bundled();

	@Autowired
	private MockMvcTester mvc;

	static Stream<String> generatedFiles() throws IOException {
		try (Stream<Path> files = Files.list(Path.of("src/test/resources/stored/generated-answers"))) {
			List<String> earlier = files.sorted()
				.map((file) -> contentOf(file.toFile(), StandardCharsets.UTF_8))
				.toList();
			return Stream.concat(earlier.stream(), Stream.of(today()));
		}
	}

	@ParameterizedTest(name = "{index}")
	@MethodSource("generatedFiles")
	void everyDeletedAnswerIsNamedAndTheWholeFileOpens(String file) {
		assertThat(read(file).request().read(RULES).isNew()).isFalse();
		for (String question : read(file).request().answers().keySet()) {
			assertThatExceptionOfType(InvalidAnswersException.class)
				.isThrownBy(() -> read(without(file, question)).request().read(RULES))
				.satisfies((ex) -> assertThat(ex.errors()).extracting(InputError::field).containsExactly(question));
		}
	}

	@Test
	void otherRulesCanHaveLackedTheQuestion() {
		String file = without(today(), "replication").replace(RULES.version(), "0123456789abcdef");
		assertThat(read(file).request().read(RULES).isNew()).isFalse();
	}

	@Test
	void aClusterThatWasNeverInstalledGetsSuggestions() {
		String file = without(today(), "replication").replace("design: full", "design: recommended");
		assertThat(read(file).request().read(RULES).answers().option("replication")).isEqualTo("strict");
	}

	@Test
	void theApiAndThePagesNameTheQuestionAndItsOptions() {
		String edited = without(today(), "replication");
		List<MvcTestResult> results = List.of(
				this.mvc.post().uri("/api/v1/bundle.zip").contentType("application/yaml").content(edited).exchange(),
				upload("/advice", edited), upload("/change", edited),
				Forms.post(this.mvc, "/change", "running", today(), "wanted", edited));
		for (MvcTestResult result : results) {
			assertThat(result).hasStatus(400)
				.bodyText()
				.contains("line for replication is missing", "by-need", "strict");
		}
	}

	/** Otherwise, that release's files would lose the check once the rules change. */
	@Test
	void everyEarlierReleaseHasItsQuestionsListed() throws IOException {
		String listed = Files.readString(Path.of("src/main/resources/released-questions.yaml"));
		assertThat(Pattern.compile("(?m)^## (20[0-9.]+)$")
			.matcher(Files.readString(Path.of("docs/upgrade.md")))
			.results()
			.skip(1)).isNotEmpty().allSatisfy((heading) -> assertThat(listed).contains('"' + heading.group(1) + '"'));
	}

	private MvcTestResult upload(String path, String file) {
		return this.mvc.post()
			.uri(path)
			.multipart()
			.file(new MockMultipartFile("file", AnswersYaml.NAME, null, file.getBytes(StandardCharsets.UTF_8)))
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.exchange();
	}

	private static String today() {
		return Sample.DEFAULT.bundle().file(AnswersYaml.NAME).text();
	}

	private static String without(String file, String question) {
		return file.replaceFirst("(?m)^  " + question + ": .*\n", "");
	}

	private static AnswersYaml read(String file) {
		return AnswersYaml.read(AnswersYaml.NAME, file.getBytes(StandardCharsets.UTF_8));
	}

}
