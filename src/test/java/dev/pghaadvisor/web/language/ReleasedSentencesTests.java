package dev.pghaadvisor.web.language;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Stored reports keep their original wording and are translated when they are displayed.
 */
class ReleasedSentencesTests {

	private static final Path RELEASED = Path.of("src/test/resources/stored/sentences-second-release.txt");

	@Test
	void releasedRuleSentencesKeepTheirTranslations() throws IOException {
		List<String> unknown = new ArrayList<>();
		Phrasebook book = new Translator(RuleBook.bundled(), (language, sentence) -> unknown.add(sentence))
			.book(Language.GERMAN);
		List<String> released = Files.readAllLines(RELEASED);
		assertThat(released).hasSizeGreaterThan(400);
		released.forEach(book::translate);
		assertThat(unknown).isEmpty();
	}

}
