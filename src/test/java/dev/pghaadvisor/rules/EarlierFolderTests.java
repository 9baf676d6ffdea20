package dev.pghaadvisor.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Rehearsal;
import dev.pghaadvisor.advice.SupportedChoices;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests custom rules folders from earlier releases. */
class EarlierFolderTests {

	private static final Path FIRST = Path.of("src/test/resources/stored/rules-first-release");

	@TempDir
	Path folder;

	@Test
	void appliesCustomRulesAndAddsNewerOnes() throws Exception {
		RuleBook book = RuleBook.load(FIRST, SupportedChoices.ALL);
		Rehearsal.of(book);
		Advice advice = book.advise(Answers.of(book.questionnaire(), Map.of("criticality", "lab")));
		assertThat(advice.design()).isEqualTo(Design.FULL);
		assertThat(advice.settings().asMap()).containsKeys("transport", "placement", "replication-timeout");
		assertThat(book.questionnaire().question("rto").text()).isEqualTo("Own rto");
		assertThat(book.questionnaire().asks("encryption")).isTrue();
		assertThat(book.version()).isNotEqualTo(RuleBook.bundled().version());
	}

	@Test
	void deletedRulesStayDeleted() throws Exception {
		RuleBook book = RuleBook.load(FIRST, SupportedChoices.ALL);
		assertThat(book.rules()).extracting(Rule::id)
			.contains("internal-favours-simple")
			.doesNotContain("lab-favours-simple");
	}

	@Test
	void ourSuggestionsLeaveAChangedDefaultAlone() throws Exception {
		copyWithout("wizard.yaml");
		Path file = this.folder.resolve("questionnaire.yaml");
		Files.writeString(file,
				Files.readString(file).replaceFirst("(?s)(id: write-load.*?default: )moderate", "$1heavy"));

		Answers own = Answers.of(RuleBook.load(this.folder, SupportedChoices.ALL).questionnaire(),
				Map.of("criticality", "internal"));

		assertThat(own.options()).containsEntry("write-load", "heavy")
			.containsEntry("workload", "small")
			.containsEntry("backups", "host");
	}

	@Test
	void presetsAndSuggestionsOfEarlierReleasesStillLoad() throws Exception {
		copyWithout("presets.yaml");
		Files.writeString(this.folder.resolve("presets.yaml"),
				"- { id: ours, title: Ours, description: Our usual one., answers: { rpo: zero, derive: all } }");
		Files.writeString(this.folder.resolve("wizard.yaml"),
				"- { question: availability, derive: { from: criticality, on-request: true, note: from us, options: { business: best-effort } } }");

		RuleBook book = RuleBook.load(this.folder, SupportedChoices.ALL);

		assertThat(book.presets().get(0).answers()).isEqualTo(Map.of("rpo", "zero"));
		assertThat(Answers.of(book.questionnaire(), Map.of()).option("availability")).isEqualTo("99.9");
	}

	@Test
	@Exhaustive
	void eachFileIsOptional() throws Exception {
		for (String name : RuleFiles.bundled().texts().keySet()) {
			copyWithout(name);
			assertThat(RuleBook.load(this.folder, SupportedChoices.ALL).rules()).as(name)
				.hasSameSizeAs(RuleBook.bundled().rules());
		}
	}

	@Test
	void aCustomQuestionOverridesANewerOneWithTheSameId() throws Exception {
		copyWithout("backups.yaml");
		Files.delete(this.folder.resolve("presets.yaml"));
		Files.delete(this.folder.resolve("situations.yaml"));
		Files.writeString(this.folder.resolve("questionnaire.yaml"), """
				    - id: backups
				      kind: circumstance
				      text: Where does Barman write?
				      why: Our auditors ask.
				      options: [{ id: s3, label: S3, meaning: A bucket. }, { id: tape, label: Tape, meaning: A tape. }]
				      default: s3
				      not-sure: { option: s3, because: Most do. }
				""", StandardOpenOption.APPEND);

		RuleBook book = RuleBook.load(this.folder, SupportedChoices.ALL);

		assertThat(book.questionnaire().question("backups").text()).contains("Barman");
		assertThat(book.advise(Answers.of(book.questionnaire(), Map.of())).settings().asMap())
			.containsEntry("backup-repository", "none");
	}

	@Test
	void stillReportsAMisspeltFileName() throws Exception {
		copyWithout("tls.yaml");
		Files.writeString(this.folder.resolve("tsl.yaml"), "rules: []");
		assertThatExceptionOfType(RuleFileException.class)
			.isThrownBy(() -> RuleBook.load(this.folder, SupportedChoices.ALL))
			.withMessageContaining("tsl.yaml: Unknown rule file");
	}

	@Test
	void rejectsAnEmptyFolder() {
		assertThatExceptionOfType(RuleFileException.class)
			.isThrownBy(() -> RuleBook.load(this.folder, SupportedChoices.ALL))
			.withMessageContaining("No rule files found in");
	}

	private void copyWithout(String name) throws IOException {
		try (Stream<Path> files = Files.list(Path.of("rules"))) {
			List<Path> all = files.filter((file) -> file.toString().endsWith(".yaml")).toList();
			for (Path file : all) {
				Files.deleteIfExists(this.folder.resolve(file.getFileName()));
				if (!file.getFileName().toString().equals(name)) {
					Files.copy(file, this.folder.resolve(file.getFileName()));
				}
			}
		}
	}

	@Test
	void shippedFilesIgnoreOptionsThatAnEarlierQuestionnaireLacks() throws Exception {
		Files.write(this.folder.resolve("questionnaire.yaml"),
				Files.readAllLines(Path.of("rules/questionnaire.yaml"))
					.stream()
					.filter((line) -> !line.contains("id: 45s"))
					.toList());
		RuleBook book = RuleBook.load(this.folder, SupportedChoices.ALL);
		assertThat(book.advise(Answers.of(book.questionnaire(), Map.of("rto", "30s"))).settings().asMap())
			.containsEntry("ttl", "20");
		assertThat(book.presets()).hasSize(6);
	}

}
