package dev.pghaadvisor.web.input;

import java.util.Map;

import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Sentences;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link GivenAnswers}. */
class GivenAnswersTests {

	@Test
	void acceptsAndNormalisesAHandTypedLink() {
		FormValues query = FormValues.of(Map.of("hosts", "5", "rpo", "Zero"));
		GivenAnswers given = GivenAnswers.of(RuleBook.bundled().questionnaire(), query);
		assertThat(given.answers().given()).containsEntry("hosts", "five").containsEntry("rpo", "zero");
		assertThat(Sentences.english(given.replaced())).isEmpty();
		assertThat(given.canonical()).isFalse();
	}

}
