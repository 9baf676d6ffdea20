package dev.pghaadvisor.web.input;

import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Sentences;
import org.junit.jupiter.api.Test;

import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link GivenAnswers}. */
class GivenAnswersTests {

	@Test
	void acceptsAndNormalisesAHandTypedLink() {
		MultiValueMap<String, String> query = new LinkedMultiValueMap<>();
		query.add("hosts", "5");
		query.add("rpo", "Zero");
		GivenAnswers given = GivenAnswers.of(RuleBook.bundled().questionnaire(), query);
		assertThat(given.answers().given()).containsEntry("hosts", "five").containsEntry("rpo", "zero");
		assertThat(Sentences.english(given.replaced())).isEmpty();
		assertThat(given.canonical()).isFalse();
	}

}
