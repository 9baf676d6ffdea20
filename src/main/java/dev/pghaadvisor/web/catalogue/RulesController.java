package dev.pghaadvisor.web.catalogue;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Summary;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Failover;
import dev.pghaadvisor.rules.Rule;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.RuleSource;
import dev.pghaadvisor.rules.Situation;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.input.GivenAnswers;

import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.annotation.GetMapping;

/** Lists every active rule as written in its file. */
@Controller
class RulesController {

	private static final Comparator<String> DESIGN_FIRST = Comparator
		.comparing((String file) -> !file.equals("design.yaml"))
		.thenComparing(Comparator.naturalOrder());

	private final RuleBook book;

	private final Supplier<List<SituationLine>> situations;

	RulesController(Advisor advisor) {
		this.book = advisor.ruleBook();
		this.situations = SingletonSupplier.of(() -> this.book.situations()
			.stream()
			.map((situation) -> SituationLine.of(situation, advisor))
			.toList());
	}

	@GetMapping("/rules")
	String rules(Model model) {
		Map<String, List<RuleLine>> byFile = this.book.rules()
			.stream()
			.collect(Collectors.groupingBy(Rule::file, () -> new TreeMap<>(DESIGN_FIRST),
					Collectors.mapping((rule) -> RuleLine.of(rule, this.book.questionnaire()), Collectors.toList())));
		model.addAttribute("files", byFile);
		model.addAttribute("situations", this.situations.get());
		model.addAttribute("count", this.book.rules().size());
		model.addAttribute("version", this.book.version());
		return "rules";
	}

	/**
	 * A situation and the recommendation for it.
	 *
	 * @param expected the expected result, or empty if it matches the recommendation
	 */
	record SituationLine(String id, Message title, Message told, Message recommended, String expected, Message because,
			String link) {

		static SituationLine of(Situation situation, Advisor advisor) {
			Recommendation recommendation = advisor.consult(situation.answers(), Map.of());
			Summary summary = recommendation.summary();
			Message recommended = recommendation.hasBundle()
					? Message.joined(", ", List.of(summary.title(), summary.entry())) : Message.joined(" ",
							recommendation.advice().blockers().stream().map((one) -> one.message()).toList());
			Map<String, String> settings = recommendation.advice().settings().asMap();
			List<String> blockers = recommendation.advice().blockers().stream().map((one) -> one.rule()).toList();
			boolean same = situation.expected()
				.entrySet()
				.stream()
				.allMatch((wanted) -> wanted.getKey().equals(Situation.BLOCKED) ? blockers.contains(wanted.getValue())
						: wanted.getValue().equals(settings.get(wanted.getKey())));
			return new SituationLine(situation.id(), situation.heading(), situation.story(), recommended,
					same ? "" : String.join(", ", situation.expected().values()), situation.reason(),
					GivenAnswers.link("/advice", situation.answers()));
		}

	}

	/** A rule formatted for display. */
	record RuleLine(String id, List<Message> conditions, List<Message> effects, Message because,
			List<RuleSource> sources) {

		static RuleLine of(Rule rule, Questionnaire questionnaire) {
			return new RuleLine(rule.id(), Stream
				.concat(rule.when()
					.entrySet()
					.stream()
					.map((entry) -> condition(questionnaire.question(entry.getKey()), entry.getValue())),
						rule.failover()
							.stream()
							.sorted()
							.map((kind) -> Message
								.of((kind == Failover.MANUAL) ? "rules.manual-failover" : "rules.automatic-failover")))
				.toList(), rule.effects().stream().map(Effect::told).toList(), rule.because(), rule.sources());
		}

		private static Message condition(Question question, Set<String> options) {
			return question.wording()
				.then(question.options()
					.stream()
					.filter((option) -> options.contains(option.id()))
					.map(question::labelOf)
					.reduce((one, next) -> Message.of("rules.either", one, next))
					.orElse(Message.NONE));
		}

	}

}
