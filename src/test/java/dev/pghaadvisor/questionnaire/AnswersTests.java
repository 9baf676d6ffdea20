package dev.pghaadvisor.questionnaire;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

class AnswersTests {

	private static final Questionnaire QUESTIONNAIRE = new Questionnaire(List.of(new Section("only", "Only",
			"The only one.", List.of(question("first", "b", "c"), question("second", "a", "a")))));

	@Test
	void missingAnswersUseTheirDefaults() {
		Answers answers = Answers.of(QUESTIONNAIRE, Map.of());
		assertThat(answers.answer("first").source()).isEqualTo(AnswerSource.DEFAULTED);
		assertThat(answers.option("first")).isEqualTo("b");
		assertThat(answers.given()).isEmpty();
	}

	@Test
	void ignoresQuotesAndCaseInAnswers() {
		Question question = question("first", "b", "c");
		assertThat(List.of("A", "\u201ca\u201d", "a.", " a\u00a0", "\uff41"))
			.allSatisfy((typed) -> assertThat(question.meant(typed)).isEqualTo("a"));
		assertThat(question.meant("Not-sure")).isEqualTo("not-sure");
		assertThat(question.meant("Perhaps")).isEqualTo("Perhaps");
	}

	@ParameterizedTest
	@CsvSource({ "hosts,3,three", "hosts,5,five", "hosts,8,eight-or-more", "hosts,2,two", "sites,1,one", "rpo,0,zero",
			"rto,30,30s", "rto,60 s,60s", "availability,99.9 %,99.9", "team,DBA on call,dba-on-call",
			"team,not sure,not-sure", "hosts,4,4" })
	void acceptsAlternativeSpellingsOfOptionIds(String question, String typed, String meant) {
		assertThat(RuleBook.bundled().questionnaire().question(question).meant(typed)).isEqualTo(meant);
	}

	@Test
	void omitsTheSuggestionWithoutACloseMatch() {
		InvalidAnswersException refused = catchThrowableOfType(InvalidAnswersException.class,
				() -> Answers.of(QUESTIONNAIRE, Map.of("first", "something else")));
		assertThat(refused.errors().get(0).message()).isEqualTo("'something else' isn't an option");
	}

	@Test
	void notSureUsesTheAssumedOptionButIsStoredAsGiven() {
		Answers answers = Answers.of(QUESTIONNAIRE, Map.of("first", "not-sure"));
		assertThat(answers.answer("first").source()).isEqualTo(AnswerSource.ASSUMED);
		assertThat(answers.option("first")).isEqualTo("c");
		assertThat(answers.given()).containsExactly(Map.entry("first", "not-sure"));
	}

	@Test
	void answersSurviveARoundTrip() {
		Answers answers = Answers.of(QUESTIONNAIRE, Map.of("second", "b", "first", "a"));
		assertThat(answers.given()).containsExactly(Map.entry("first", "a"), Map.entry("second", "b"));
		assertThat(Answers.of(QUESTIONNAIRE, answers.given()).all()).isEqualTo(answers.all());
		assertThat(answers.with(Map.of("first", "b")).given()).containsOnlyKeys("first", "second");
	}

	@Test
	void reportsAllErrorsWithTheClosestMatch() {
		InvalidAnswersException refused = catchThrowableOfType(InvalidAnswersException.class,
				() -> Answers.of(QUESTIONNAIRE, Map.of("frist", "a", "second", "d")));
		assertThat(refused.errors()).extracting(InputError::field).containsExactly("frist", "second");
		assertThat(refused.errors().get(0).message()).contains("'first'");
		assertThat(refused.errors().get(1).valid()).containsExactly("a", "b", "c", "not-sure");
	}

	@Test
	void truncatesHostileNamesAndRemovesControlCharacters() {
		InvalidAnswersException refused = catchThrowableOfType(InvalidAnswersException.class,
				() -> Answers.of(QUESTIONNAIRE, Map.of("x\n\u202e" + "y".repeat(10_000), "a")));
		assertThat(refused.errors().get(0).field()).startsWith("x??yyy").hasSizeLessThan(70);
	}

	private static Question question(String id, String standard, String notSure) {
		List<Option> options = List.of(new Option("a", "A", "1."), new Option("b", "B", "2."),
				new Option("c", "C", "3."));
		return new Question(id, "What?", "Because.", Question.Kind.DEMAND, options, standard,
				new NotSure(notSure, "It is stricter."), Optional.empty(), List.of());
	}

}
