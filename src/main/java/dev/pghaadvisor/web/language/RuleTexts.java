package dev.pghaadvisor.web.language;

import java.util.LinkedHashMap;
import java.util.Map;

import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.rules.Rule;
import dev.pghaadvisor.rules.RuleBook;

/** The sentences in the rule files, by the keys that their translations use. */
final class RuleTexts {

	private final Map<String, String> texts = new LinkedHashMap<>();

	private RuleTexts() {
	}

	static Map<String, String> of(RuleBook book) {
		RuleTexts all = new RuleTexts();
		book.questionnaire()
			.sections()
			.forEach((section) -> all.add("section." + section.id(), "title", section.title(), "intro",
					section.intro()));
		book.questionnaire().questions().forEach(all::add);
		book.questionnaire()
			.prompts()
			.forEach((prompt) -> all.add("question." + prompt.question(), "label", prompt.label(), "note",
					prompt.derive().map(Prompt.Derivation::note).orElse("")));
		book.declarations().forEach((setting) -> all.add("setting." + setting.key(), "because", setting.because()));
		book.rules().forEach(all::add);
		book.presets()
			.forEach((preset) -> all.add("preset." + preset.id(), "title", preset.title(), "description",
					preset.description()));
		book.situations()
			.forEach((one) -> all.add("situation." + one.id(), "title", one.title(), "told", one.told(), "because",
					one.because()));
		return all.texts;
	}

	private void add(Question question) {
		String key = "question." + question.id();
		add(key, "text", question.text(), "why", question.why(), "not-sure", question.notSure().because());
		question.options()
			.forEach((option) -> add(key + "." + option.id(), "label", option.label(), "meaning", option.meaning()));
	}

	private void add(Rule rule) {
		String key = "rule." + rule.id();
		add(key, "because", rule.because(), "lead", rule.lead().orElse(""));
		rule.effects().forEach((effect) -> add(key, "message", effect.message(), "change", effect.change()));
	}

	private void add(String key, String... fieldsAndTexts) {
		for (int field = 0; field < fieldsAndTexts.length; field += 2) {
			if (!fieldsAndTexts[field + 1].isEmpty()) {
				this.texts.put(key + "." + fieldsAndTexts[field], fieldsAndTexts[field + 1]);
			}
		}
	}

}
