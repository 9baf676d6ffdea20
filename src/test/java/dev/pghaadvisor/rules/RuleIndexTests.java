package dev.pghaadvisor.rules;

import java.util.HashMap;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link RuleIndex}. */
class RuleIndexTests {

	@Test
	void findsTheSameRulesAsCheckingEachOne() {
		RuleBook book = RuleBook.bundled();
		RuleIndex index = new RuleIndex(book.rules());
		Map<String, String> options = new HashMap<>();
		book.questionnaire().questions().forEach((question) -> question.options().forEach((option) -> {
			options.put(question.id(), option.id());
			assertThat(index.holding(options))
				.isEqualTo(book.rules().stream().filter((rule) -> rule.holds(options)).toList());
		}));
	}

}
