package dev.pghaadvisor.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Option;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.yaml.Nearest;
import dev.pghaadvisor.yaml.YamlReader;
import tools.jackson.databind.JsonNode;

/** Reads settings and rules, and checks every name in them. */
final class RuleReader {

	/** Pseudo-question for conditions on the chosen design. */
	private static final String DESIGN = "design";

	private final YamlReader yaml;

	private final Map<String, List<String>> options = new LinkedHashMap<>();

	private final Map<String, RuleSource> sources = new LinkedHashMap<>();

	private final Map<String, Declaration> declarations = new LinkedHashMap<>();

	private final List<Rule> rules = new ArrayList<>();

	RuleReader(YamlReader yaml, Questionnaire questionnaire, List<RuleSource> sources) {
		this.yaml = yaml;
		questionnaire.questions()
			.forEach((question) -> this.options.put(question.id(),
					question.options().stream().map(Option::id).toList()));
		sources.forEach((source) -> this.sources.put(source.id(), source));
	}

	/** YAML binding of a setting. */
	record WrittenSetting(String setting, List<String> values, @JsonProperty("default") String standard,
			@JsonSetter(nulls = Nulls.AS_EMPTY) String ofSeveral, @JsonSetter(nulls = Nulls.AS_EMPTY) String follows,
			String because, List<String> sources) {

	}

	/** YAML binding of a rule. */
	record WrittenRule(String id, @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, List<String>> when, Then then,
			String because, Optional<String> lead, List<String> sources, Optional<Boolean> onlyWithPlaybooks,
			Optional<String> denies, Optional<String> repeats, Optional<Boolean> losesCommits,
			Optional<Boolean> normalInALab) {

	}

	record WrittenWarning(String message, @JsonSetter(nulls = Nulls.AS_EMPTY) String change, Optional<Harm> harm,
			@JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> fix) {
	}

	record WrittenSuggestion(String message, String change,
			@JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> fix) {
	}

	record WrittenBlock(String message, String change) {
	}

	/** The effects of a rule, by keyword. */
	record Then(Optional<Design> require, Optional<Design> suffice, Optional<Failover> failover,
			Optional<Effect.Favour> favour, @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> set,
			Optional<WrittenWarning> warn, Optional<WrittenSuggestion> suggest, Optional<WrittenBlock> block) {

		Then {
			if (require.filter(Design.SIMPLE::equals).isPresent() || suffice.filter(Design.FULL::equals).isPresent()) {
				throw new IllegalArgumentException("Write 'require: full' or 'suffice: simple'");
			}
			if (failover.filter(Failover.AUTOMATIC::equals).isPresent()) {
				throw new IllegalArgumentException("Write 'failover: manual'");
			}
		}

		List<Effect> effects(String rule) {
			List<Effect> effects = new ArrayList<>();
			this.require.ifPresent((design) -> effects.add(new Effect.RequireFull()));
			this.suffice.ifPresent((design) -> effects.add(new Effect.SimpleSuffices()));
			this.failover.ifPresent((kind) -> effects.add(new Effect.ManualFailover()));
			this.favour.ifPresent(effects::add);
			this.set.forEach((setting, value) -> effects.add(new Effect.SetValue(setting, value)));
			this.warn.ifPresent((one) -> effects.add(new Effect.Warn(Rule.text(rule, "message", one.message()),
					Rule.text(rule, "change", one.change()), one.harm().orElse(Harm.MODERATE), one.fix())));
			this.suggest.ifPresent((one) -> effects.add(new Effect.Suggest(Rule.text(rule, "message", one.message()),
					Rule.text(rule, "change", one.change()), one.fix())));
			this.block.ifPresent((one) -> effects.add(new Effect.Block(Rule.text(rule, "message", one.message()),
					Rule.text(rule, "change", one.change()))));
			return effects;
		}

	}

	/**
	 * Reads the setting declarations, which must be loaded before the rules that use
	 * them.
	 */
	void readDeclarations(Map<String, JsonNode> entries) {
		entries.forEach((key, entry) -> {
			WrittenSetting written = this.yaml.bind(entry, WrittenSetting.class);
			if (written != null) {
				knows(entry, "value", written.standard(), written.values());
				boolean lastWins = !written.ofSeveral().isEmpty();
				if (lastWins) {
					knows(entry, "word", written.ofSeveral(), List.of("last"));
				}
				this.declarations.put(key,
						new Declaration(key, written.values(), written.standard(), lastWins, written.follows(),
								Message.written("setting." + key + ".because", written.because()),
								sources(entry, written.sources())));
			}
		});
	}

	void readRules(Map<String, JsonNode> entries) {
		entries.values().forEach((entry) -> {
			WrittenRule written = this.yaml.bind(entry, WrittenRule.class);
			if (written != null) {
				rule(entry, written);
			}
		});
	}

	private void rule(JsonNode entry, WrittenRule written) {
		if (!written.id().matches("[a-z][a-z0-9-]{2,59}")) {
			this.yaml.problem(entry, "A rule's id can contain only lower-case letters, digits and dashes");
		}
		Map<String, Set<String>> when = new LinkedHashMap<>();
		Set<Design> designs = new LinkedHashSet<>();
		Set<Failover> failover = new LinkedHashSet<>();
		written.when().forEach((question, named) -> {
			if (question.equals(DESIGN)) {
				named.stream()
					.filter((design) -> knows(entry, DESIGN, design, List.of("simple", "full")))
					.forEach((design) -> designs.add(Named.of(Design.class, design)));
			}
			else if (question.equals(Failover.CONDITION) && !this.options.containsKey(question)) {
				named.stream()
					.filter((kind) -> knows(entry, Failover.CONDITION, kind, List.of("automatic", "manual")))
					.forEach((kind) -> failover.add(Named.of(Failover.class, kind)));
			}
			else if (knows(entry, "question", question, this.options.keySet())) {
				List<String> valid = this.options.getOrDefault(question, List.of());
				named.forEach((option) -> knows(entry, "option", option, valid));
				if (named.size() == valid.size()) {
					this.yaml.problem(entry, "Every option of '" + question + "' is listed: remove the condition");
				}
				when.put(question, new LinkedHashSet<>(named));
			}
		});
		List<Effect> effects = written.then().effects(written.id());
		if (!designs.isEmpty() && effects.stream().anyMatch(Effect::decides)) {
			this.yaml.problem(entry, "A rule that decides the design cannot have a condition on the design");
		}
		if (!failover.isEmpty() && effects.stream().anyMatch(Effect::decides)) {
			this.yaml.problem(entry, "A rule that decides the design cannot have a condition on the failover");
		}
		written.then().set().forEach((setting, value) -> {
			Declaration declaration = this.declarations.get(setting);
			if (knows(entry, "setting", setting, this.declarations.keySet()) && declaration != null) {
				knows(entry, "value", value, declaration.values());
			}
		});
		effects.forEach((effect) -> effect.fix().forEach((question, option) -> {
			if (knows(entry, "question", question, this.options.keySet())) {
				knows(entry, "option", option, this.options.getOrDefault(question, List.of()));
			}
		}));
		written.denies().ifPresent((question) -> knows(entry, "question", question, this.options.keySet()));
		written.repeats().ifPresent((question) -> knows(entry, "question", question, this.options.keySet()));
		List<RuleSource> cited = sources(entry, written.sources());
		if (effects.isEmpty()) {
			this.yaml.problem(entry, "This rule has no effect: add one under 'then'");
		}
		else if (!cited.isEmpty()) {
			this.rules.add(new Rule(written.id(), this.yaml.file(entry), when, designs, failover, effects,
					Rule.text(written.id(), "because", written.because()),
					written.lead().map((lead) -> Rule.text(written.id(), "lead", lead)), cited,
					new WarningTraits(written.onlyWithPlaybooks().orElse(false), written.denies(), written.repeats(),
							written.losesCommits().orElse(false), written.normalInALab().orElse(false))));
		}
	}

	private List<RuleSource> sources(JsonNode entry, List<String> ids) {
		return ids.stream()
			.filter((id) -> knows(entry, "source", id, this.sources.keySet()))
			.flatMap((id) -> Stream.ofNullable(this.sources.get(id)))
			.toList();
	}

	private boolean knows(JsonNode entry, String kind, String word, Collection<String> valid) {
		if (!valid.contains(word)) {
			this.yaml.problem(entry, "Unknown " + kind + " '" + word + "': " + Nearest.hint(word, valid));
		}
		return valid.contains(word);
	}

	List<Rule> rules() {
		return List.copyOf(this.rules);
	}

	List<Declaration> declarations() {
		return List.copyOf(this.declarations.values());
	}

}
