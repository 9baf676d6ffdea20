package dev.pghaadvisor.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.NotSure;
import dev.pghaadvisor.questionnaire.Option;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.questionnaire.Section;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Message;

/**
 * Advice for tests that don't depend on rules. Unspecified settings keep their default
 * values.
 */
public final class ExampleAdvice {

	private static final RuleBook BOOK = RuleBook.bundled();

	private static final Map<String, String> COMMON = Map.ofEntries(Map.entry("entry", "keepalived"),
			Map.entry("balancer", "other"), Map.entry("platform", "debian-13"), Map.entry("ttl", "20"),
			Map.entry("loop-wait", "5"), Map.entry("retry-timeout", "5"), Map.entry("primary-start-timeout", "0"),
			Map.entry("synchronous-mode", "on"), Map.entry("synchronous-node-count", "1"),
			Map.entry("maximum-lag-on-failover", "1048576"), Map.entry("max-connections", "200"),
			Map.entry("random-page-cost", "1.1"), Map.entry("replication-timeout", "10"),
			Map.entry("effective-io-concurrency", "200"), Map.entry("database-hosts", "3"),
			Map.entry("oldest-read", "60"), Map.entry("max-standby-streaming-delay", "5"),
			Map.entry("hot-standby-feedback", "off"), Map.entry("reads-fall-back", "off"),
			Map.entry("placement", "together"));

	private ExampleAdvice() {
	}

	/** Returns advice with short timeouts, synchronous mode and the given overrides. */
	public static Advice of(Design design, Map<String, String> settings, Map<String, String> answers) {
		Map<String, String> values = new HashMap<>(
				BOOK.settings(Answers.recorded(BOOK.questionnaire(), Map.of()), design).asMap());
		values.putAll(COMMON);
		values.put("footprint", (design == Design.FULL) ? "full-8" : "simple-3");
		values.putAll(settings);
		Map<String, Finding> reasons = new HashMap<>();
		values.keySet()
			.forEach((key) -> reasons.put(key,
					new Finding("rule-of-" + key, new Effect.SetValue(key, "set"), Map.of("rto", "30s"),
							Message.plain("A reason for " + key + " that a person can read."), List.of())));
		return new Advice(Answers.of(questionnaire(), answers), design, List.of(), List.of(), List.of(),
				new Settings(values, reasons), "0123456789abcdef");
	}

	/** Returns blocked advice, which recommends no design. */
	public static Advice blocked() {
		return new Advice(Answers.of(questionnaire(), Map.of()), null, List.of(), List.of(), List.of(),
				new Settings(Map.of(), Map.of()), "0123456789abcdef");
	}

	/**
	 * Returns the bundled questionnaire, with fixed options for the questions that plans
	 * and forecasts depend on.
	 */
	public static Questionnaire questionnaire() {
		List<Question> questions = new ArrayList<>(List.of(question("workload", "medium", "small", "medium", "large"),
				question("write-load", "moderate", "low", "moderate", "heavy"),
				question("work", "oltp", "oltp", "mixed", "analytics"),
				question("read-scaling", "none", "none", "planned", "now"),
				question("hosts", "eight-or-more", "two", "two-and-witness", "three", "five", "eight-or-more"),
				question("host-failures", "one", "one", "two"),
				question("team", "dba-on-call", "none", "generalist", "dba-on-call"),
				question("failure-domains", "unknown", "separate", "unknown", "shared"),
				question("rto", "60s", "minutes", "60s", "45s", "30s"),
				question("availability", "99.9", "best-effort", "99.9", "99.95", "99.99", "99.999")));
		List<String> known = questions.stream().map(Question::id).toList();
		BOOK.questionnaire()
			.questions()
			.stream()
			.filter((question) -> !known.contains(question.id()))
			.forEach(questions::add);
		return new Questionnaire(List.of(new Section("all", "All", "All questions.", questions)));
	}

	private static Question question(String id, String byDefault, String... options) {
		List<Option> all = new ArrayList<>();
		for (String option : options) {
			all.add(new Option(option, option, "Meaning of " + option + "."));
		}
		return new Question(id, "Which " + id + "?", "To test.", Question.Kind.DEMAND, all, byDefault,
				new NotSure(byDefault, "The default."), Optional.empty(), List.of());
	}

}
