package dev.pghaadvisor.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Proves properties of the rules over every combination of answers, and checks that each
 * proof can fail.
 */
@Exhaustive
class ProofsTests {

	private static final RuleBook BOOK = RuleBook.bundled();

	private static final Judge JUDGE = new Judge(BOOK.rules());

	private static final OutcomeTable TABLE = OutcomeTable.of(BOOK);

	private static final Proofs PROOFS = new Proofs(BOOK);

	private static long started;

	@BeforeAll
	static void start() {
		started = System.nanoTime();
	}

	/** The run time depends on the number of combinations (see the first test). */
	@AfterAll
	static void tellWhatWasProved() {
		long milliseconds = (System.nanoTime() - started) / 1_000_000;
		System.out.println("Proved over " + PROOFS.combinations() + " combinations of "
				+ TABLE.questions().stream().map(Question::id).toList() + " and " + BOOK.rules().size() + " rules in "
				+ milliseconds + " ms, broken fixtures included");
	}

	@Test
	void theCombinationCountAllowsAnExhaustiveProof() {
		assertThat(PROOFS.combinations()).isEqualTo(TABLE.combinations())
			.isBetween(2, (int) OutcomeTable.MOST_COMBINATIONS);
	}

	@Test
	void equivalentOptionsHaveTheSameEffects() {
		assertThat(PROOFS.kinds(TABLE::kind)).isEmpty();
	}

	@Test
	void detectsGroupedOptionsWithDifferentEffects() {
		assertThat(PROOFS.kinds((question, option) -> 0)).isNotEmpty();
	}

	@Test
	void everyCombinationHasTheOutcomeDefinedByTheRules() {
		assertThat(PROOFS.outcomes(JUDGE::design)).isEmpty();
	}

	@Test
	void detectsASingleWrongOutcome() {
		AtomicInteger left = new AtomicInteger(PROOFS.combinations() / 2);
		assertThat(PROOFS.outcomes((answers) -> {
			Design design = JUDGE.design(answers);
			return (left.decrementAndGet() != 0) ? design : (design == Design.FULL) ? Design.SIMPLE : Design.FULL;
		})).hasSize(1);
	}

	@Test
	void noRuleIsDead() {
		assertThat(PROOFS.deadRules()).isEmpty();
	}

	@Test
	void detectsADeadRule() throws RuleFileException {
		assertThat(broken("design.yaml", """
				- id: dead-because-blocked
				  when: { hosts: [two], host-failures: [two], criticality: [lab] }
				  then: { require: full }
				  because: It can never matter.
				  sources: [judgement]
				""").deadRules()).containsExactly("dead-because-blocked never fires");
	}

	@Test
	void stricterRequirementsNeverDowngradeTheDesignOrRemoveABlocker() {
		assertThat(PROOFS.monotone()).isEmpty();
	}

	@Test
	void detectsAStricterRequirementThatFavoursTheSimpleDesign() throws RuleFileException {
		assertThat(broken("design.yaml", """
				- id: stricter-favours-simple
				  when: { rto: [30s] }
				  then: { favour: { design: simple, weight: 9 } }
				  because: It points the wrong way.
				  sources: [judgement]
				""").monotone()).isNotEmpty();
	}

	@Test
	void detectsAStricterRequirementThatRemovesABlocker() throws RuleFileException {
		assertThat(broken("design.yaml", """
				- id: only-labs-are-blocked
				  when: { criticality: [lab] }
				  then: { block: { message: No labs., change: Call it something else. } }
				  because: It blocks the laxest demand.
				  sources: [judgement]
				""").monotone()).isNotEmpty();
	}

	@Test
	void stricterRequirementsNeverReduceFaultTolerance() {
		assertThat(PROOFS.survival()).isEmpty();
	}

	@Test
	void detectsAStricterRequirementThatReducesFaultTolerance() throws RuleFileException {
		assertThat(broken("settings.yaml", """
				- id: laxer-survives-more
				  when: { failover: [automatic], availability: ["99.9"] }
				  then: { set: { database-host-losses: "2" } }
				  because: It is taken away by a stricter demand.
				  sources: [judgement]
				""").survival()).isNotEmpty();
	}

	/**
	 * Testing all combinations takes minutes. A prime step size still covers every
	 * option.
	 */
	@Test
	void suggestedChangesAreMinimalAndComplete() {
		assertThat(PROOFS.counterfactuals(Integer.getInteger("proofs.step", 389), JUDGE::counterfactuals)).isEmpty();
	}

	@Test
	void detectsAMissingOrIncorrectSuggestedChange() {
		assertThat(PROOFS.counterfactuals(389, (answers) -> {
			List<Counterfactual> found = JUDGE.counterfactuals(answers);
			return found.isEmpty() ? found : found.subList(1, found.size());
		})).isNotEmpty();
		assertThat(PROOFS.counterfactuals(389, (answers) -> {
			List<Counterfactual> found = new ArrayList<>(JUDGE.counterfactuals(answers));
			String first = TABLE.questions().get(0).id();
			found.add(new Counterfactual(Map.of(first, answers.option(first)), Design.FULL));
			return found;
		})).isNotEmpty();
	}

	@Test
	void everySettingHasOneValueAndEveryDeclaredValueIsReachable() {
		assertThat(PROOFS.settings(BOOK.resolver())).isEmpty();
	}

	@Test
	void theLoaderAndTheProofBothDetectConflictingRules() {
		String contradiction = """
				- id: says-otherwise
				  when: { rto: [30s] }
				  then: { set: { ttl: "30" } }
				  because: It disagrees with a rule of timers.yaml.
				  sources: [judgement]
				""";
		assertThatExceptionOfType(RuleFileException.class).isThrownBy(() -> broken("settings.yaml", contradiction))
			.withMessageContaining("Rule 'says-otherwise' sets 'ttl' to 30")
			.withMessageContaining("short-ttl-on-fast-storage");
		Rule ttl = BOOK.resolver().setting("ttl").get(0);
		List<Rule> rules = new ArrayList<>(BOOK.rules());
		rules.add(new Rule("says-otherwise", "settings.yaml", ttl.when(), ttl.design(), ttl.failover(),
				List.of(new Effect.SetValue("ttl", "30")), Message.plain("It disagrees."), ttl.lead(), ttl.sources(),
				ttl.traits()));
		assertThat(PROOFS.settings(onlyTtl(BOOK, rules)))
			.anySatisfy((wrong) -> assertThat(wrong).startsWith("ttl is set to"));
	}

	@Test
	void detectsAValueThatNoRuleSets() throws RuleFileException {
		SortedMap<String, String> texts = new TreeMap<>(RuleFiles.bundled().texts());
		texts.computeIfPresent("settings.yaml",
				(name, text) -> text.replace("[\"20\", \"30\"]", "[\"20\", \"25\", \"30\"]"));
		RuleBook book = new RuleBookReader(new RuleFiles(texts, RuleFiles.OF_OPTIONS, Set.of()), List.of()).read();
		assertThat(new SettingsProof(book).check(onlyTtl(book, book.rules()))).containsExactly("ttl is never 25");
	}

	/** The other settings are unchanged, and already proved. */
	private static Resolver onlyTtl(RuleBook book, List<Rule> rules) {
		return new Resolver(book.resolver().declarations().stream().filter((one) -> one.key().equals("ttl")).toList(),
				rules);
	}

	private static Proofs broken(String file, String rule) throws RuleFileException {
		SortedMap<String, String> texts = new TreeMap<>(RuleFiles.bundled().texts());
		texts.merge(file, rule, (text, more) -> text + more);
		return new Proofs(new RuleBookReader(new RuleFiles(texts, RuleFiles.OF_OPTIONS, Set.of()), List.of()).read());
	}

}
