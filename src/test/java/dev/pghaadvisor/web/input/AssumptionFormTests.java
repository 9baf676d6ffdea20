package dev.pghaadvisor.web.input;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.bundle.Sample;
import dev.pghaadvisor.forecast.availability.Event;
import dev.pghaadvisor.forecast.availability.TypedAssumptions;
import dev.pghaadvisor.plan.ClusterPlan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link AssumptionForm}. */
class AssumptionFormTests {

	private static final ClusterPlan PLAN = plan();

	@Test
	void anEmptyLinkUsesTheDefaults() {
		AssumptionForm form = AssumptionForm.of(PLAN, FormValues.EMPTY);
		assertThat(form.typed()).isEqualTo(TypedAssumptions.NONE);
		assertThat(form.carried()).isEmpty();
		assertThat(form.canonical()).isTrue();
		assertThat(form.changed()).isFalse();
		assertThat(form.wrong()).isEmpty();
		assertThat(form.groups()).hasSize(Event.values().length);
	}

	@Test
	void aTypedDefaultStaysWhileOtherFieldsStayEmpty() {
		AssumptionForm form = of(Map.of("assume-crash", "2"));
		assertThat(form.carried()).containsExactly(Map.entry("assume-crash", "2"));
		assertThat(form.typed().perYear()).containsExactly(Map.entry(Event.CRASH, 2.0));
		assertThat(form.groups()).flatMap(AssumptionForm.Group::fields)
			.map(FormField::value)
			.filteredOn((value) -> !value.isEmpty())
			.containsExactly("2");
	}

	@ParameterizedTest
	@ValueSource(strings = { "1,440", "1.440", "10,000", "01,125" })
	void aNumberThatCouldBeThousandsIsAskedFor(String typed) {
		AssumptionForm form = of(Map.of("assume-mistake-minutes", typed));
		assertThat(form.typed()).isEqualTo(TypedAssumptions.NONE);
		assertThat(form.wrong()).singleElement().satisfies((field) -> {
			assertThat(field.value()).isEqualTo(typed);
			assertThat(field.error().english()).contains("thousands separator");
		});
	}

	@Test
	void customValuesAreUsedAndStayInTheLink() {
		AssumptionForm form = of(Map.of("assume-crash", "0.5", "assume-mistake-minutes", "240"));
		assertThat(form.typed().perYear().get(Event.CRASH)).isEqualTo(0.5);
		assertThat(form.typed().minutes().get(Event.MISTAKE)).isEqualTo(240);
		assertThat(form.carried()).containsExactly(Map.entry("assume-crash", "0.5"),
				Map.entry("assume-mistake-minutes", "240"));
		assertThat(form.canonical()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "''", "' '" })
	void emptyFieldsAreDroppedFromTheLink(String typed) {
		AssumptionForm form = of(Map.of("assume-crash", typed));
		assertThat(form.carried()).isEmpty();
		assertThat(form.canonical()).isFalse();
		assertThat(form.wrong()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "03, 3", "3.50, 3.5", "' 3 ', 3" })
	void numbersHaveOneCanonicalForm(String typed, String written) {
		AssumptionForm form = of(Map.of("assume-crash", typed));
		assertThat(form.carried()).containsExactly(Map.entry("assume-crash", written));
		assertThat(form.canonical()).isFalse();
		assertThat(of(form.carried()).canonical()).isTrue();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "30 min | 30", "30min | 30", "2 h | 120", "1,5 Std. | 90", ".5 h | 30", ".5 | 0.5" })
	void aTimeCanHaveAUnit(String typed, String minutes) {
		assertThat(of(Map.of("assume-mistake-minutes", typed)).carried())
			.containsExactly(Map.entry("assume-mistake-minutes", minutes));
	}

	@ParameterizedTest
	@CsvSource({ "1, 200 h, 10080", "1, h, 10080", "1, 2 days, 10080", "365, 25 h, 1440" })
	void aTimeThatIsTooLongOrUnclearGetsItsLimit(String perYear, String typed, int most) {
		assertThat(of(Map.of("assume-mistake", perYear, "assume-mistake-minutes", typed)).wrong()).singleElement()
			.satisfies((field) -> {
				assertThat(field.value()).isEqualTo(typed);
				assertThat(field.error().english()).contains("from 0 to " + most + " minutes");
			});
	}

	@Test
	void aLinkWithADuplicateParameterIsNotCanonical() {
		FormValues query = new FormValues(Map.of("assume-crash", List.of("3", "4")));
		assertThat(AssumptionForm.of(PLAN, query).canonical()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "-1", "366.5", "often", "1e3", "NaN", "1.2345", "99999999999", "<b>" })
	void invalidNumbersAreKeptButNotUsed(String typed) {
		AssumptionForm form = of(Map.of("assume-crash", typed, "assume-mistake", "3"));
		assertThat(form.wrong()).singleElement().satisfies((field) -> {
			assertThat(field.value()).isEqualTo(typed);
			assertThat(field.error().english()).contains("Until then, 2 is used", "from 0 to 366", "such as 0.5");
			assertThat(form.event(field)).isEqualTo(Event.CRASH.title(PLAN.shape()));
		});
		assertThat(form.typed().perYear()).doesNotContainKey(Event.CRASH);
		assertThat(form.typed().perYear().get(Event.MISTAKE)).isEqualTo(3);
		assertThat(form.carried()).containsEntry("assume-crash", typed);
	}

	@Test
	void hidesTheFieldsButKeepsTheirValuesWithoutACluster() {
		AssumptionForm form = AssumptionForm.of(null, FormValues.of(Map.of("assume-crash", "7")));
		assertThat(form.groups()).isEmpty();
		assertThat(form.typed()).isEqualTo(TypedAssumptions.NONE);
		assertThat(form.carried()).containsExactly(Map.entry("assume-crash", "7"));
	}

	@Test
	void onlyKnownAssumptionsAreRemovedFromALink() {
		FormValues rest = AssumptionForm
			.without(FormValues.of(Map.of("assume-crash", "7", "assume-colour", "blue", "rto", "30s")));
		assertThat(rest.byName()).containsOnlyKeys("assume-colour", "rto");
	}

	private static AssumptionForm of(Map<String, String> query) {
		return AssumptionForm.of(PLAN, FormValues.of(query));
	}

	private static ClusterPlan plan() {
		return Sample.DEFAULT.plan();
	}

}
