package dev.pghaadvisor.advice;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.RuleFileException;
import dev.pghaadvisor.text.Medium;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.Wording;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that a finding's keys decide where and how it appears, and its wording doesn't.
 */
class FindingsTests {

	private static final Advisor ADVISOR = Recommendations.ADVISOR;

	private static final Map<String, String> UNATTENDED_RHEL = Map.of("platform", "rhel-9", "team", "none");

	private static final String RULE = "- id: nobody-on-duty\n";

	private static final String KEY = "  only-with-playbooks: true\n";

	@Test
	void aMarkedWarningIsLeftOutWithoutPlaybooks() {
		assertThat(warnings(ADVISOR, Map.of("team", "none"))).contains("nobody-on-duty");
		assertThat(warnings(ADVISOR, UNATTENDED_RHEL)).doesNotContain("nobody-on-duty");
	}

	@Test
	void theKeyWinsOverTheWording(@TempDir Path folder) throws Exception {
		Advisor advisor = edited(folder, "warnings.yaml",
				(text) -> text.replace(RULE + KEY, RULE + KEY.replace("true", "false")));
		assertThat(warnings(advisor, UNATTENDED_RHEL)).contains("nobody-on-duty");
	}

	/** This also finds a shipped warning that names a playbook and lacks the key. */
	@Test
	void aFolderWithoutTheKeysGetsThoseOfTheShippedRules(@TempDir Path folder) throws Exception {
		RuleBook book = edited(folder, ".yaml",
				(text) -> text.replaceAll("(?m)^ *(only-with-playbooks|later|helps): .*\n", ""))
			.ruleBook();
		assertThat(book.rules()).isEqualTo(ADVISOR.ruleBook().rules());
		assertThat(book.questionnaire().questions()).isEqualTo(ADVISOR.questionnaire().questions());
	}

	@ParameterizedTest
	@CsvSource({ "rto=30s&availability=99.999&rpo=zero, 0, ''", "hosts=one&rpo=zero&availability=99.99, 0, ''",
			"criticality=internal, 4, ''", "criticality=internal, 3, full-3", "network=routed&sites=two, 0, ''",
			"criticality=business, 3, simple-3", "criticality=lab, 4, simple-3" })
	void theAdvisorsOwnFindingsAreTranslatedByTheirKeys(String answers, int hosts, String size) {
		Map<String, Object> inventory = new HashMap<>(
				(hosts > 0) ? Recommendations.hosts(Collections.nCopies(hosts, "").toArray(String[]::new)) : Map.of());
		if (!size.isEmpty()) {
			inventory.put("size", size);
		}
		Evaluation evaluation = ADVISOR.evaluate(Recommendations.answers(answers), inventory);
		assertThat(evaluation.warnings()
			.stream()
			.filter((one) -> evaluation.notices().contains(one) || one.effect() instanceof Effect.Miss)).isNotEmpty()
			.flatExtracting((one) -> List.of(one.message(), one.change(), one.because()))
			.filteredOn((sentence) -> !sentence.equals(Message.NONE))
			.allSatisfy((sentence) -> assertThat(
					new Wording(Medium.PAGE, Locale.GERMAN, (written) -> !written.key().isEmpty()).of(sentence))
				.isNotEqualTo(sentence.english()));
	}

	@Test
	void anAnonymousNoticeNamesNoHost() {
		Recommendation own = ADVISOR.consult(Recommendations.MONITORING, Recommendations.hosts("", "", "", ""));
		assertThat(own.warnings().get(0).message().english()).contains("db1", "db4");
		assertThat(ADVISOR.withExampleAddresses(own).warnings().get(0).message().english())
			.isEqualTo("You entered 4 hosts, and the files are for the simple design on 3 hosts.");
	}

	private static List<String> warnings(Advisor advisor, Map<String, String> answers) {
		return advisor.evaluate(answers, Map.of()).warnings().stream().map(Finding::rule).toList();
	}

	private static Advisor edited(Path folder, String ending, UnaryOperator<String> edit)
			throws IOException, RuleFileException {
		try (Stream<Path> files = Files.list(Path.of("rules"))) {
			for (Path file : files.filter((one) -> one.toString().endsWith(ending)).toList()) {
				Files.writeString(folder.resolve(file.getFileName()), edit.apply(Files.readString(file)));
			}
		}
		return new Advisor(RuleBook.load(folder, SupportedChoices.ALL), ADVISOR.measurements());
	}

}
