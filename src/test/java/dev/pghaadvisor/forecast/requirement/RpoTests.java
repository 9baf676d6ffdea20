package dev.pghaadvisor.forecast.requirement;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.SupportedChoices;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.RuleFileException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.support.Sentences.ANY;
import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Compares possible and acceptable data loss under the shipped rules. */
class RpoTests {

	@TempDir
	Path folder;

	@ParameterizedTest
	@ValueSource(strings = { "low", "moderate", "heavy" })
	void meetsAnRpoOfSecondsWithoutASynchronousStandby(String writeLoad) {
		assertThat(shortfall(Map.of("rpo", "seconds", "write-load", writeLoad))).isEmpty();
	}

	@Test
	void excessiveDataLossIsReportedWithBothNumbers() throws IOException, RuleFileException {
		try (Stream<Path> files = Files.list(Path.of("rules"))) {
			for (Path file : files.toList()) {
				Files.copy(file, this.folder.resolve(file.getFileName()));
			}
		}
		Path settings = this.folder.resolve("settings.yaml");
		Files.writeString(settings, Files.readString(settings)
			.replace("maximum-lag-on-failover: \"10485760\"", "maximum-lag-on-failover: \"1073741824\""));
		RuleBook book = RuleBook.load(this.folder, SupportedChoices.ALL);
		Finding finding = shortfall(book, Map.of("rpo", "seconds")).orElseThrow();
		assertThat(finding.message().english()).contains(said("miss.rpo", 132), said("miss.rpo", ANY, 60));
		assertThat(finding.because().english()).contains(said("miss.rpo.because", 1024));
	}

	@Test
	void meetsAnRpoOfMinutesOrZero() {
		assertThat(shortfall(Map.of("rpo", "minutes", "write-load", "heavy"))).isEmpty();
		assertThat(shortfall(Map.of("rpo", "zero", "without-standby", "stop"))).isEmpty();
	}

	private static Optional<Finding> shortfall(Map<String, String> answers) {
		return shortfall(RuleBook.bundled(), answers);
	}

	private static Optional<Finding> shortfall(RuleBook book, Map<String, String> answers) {
		Advice advice = book.advise(Answers.recorded(book.questionnaire(), answers));
		return Shortfalls.rpo(Assessment.of(Components.plan(advice, Inventory.example(Shape.of(advice)))));
	}

}
