package dev.pghaadvisor.web.language;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.rules.Rule;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;

/** The sentences in the rule files, by the keys that their translations use. */
final class RuleTexts {

	private RuleTexts() {
	}

	static Map<String, String> of(RuleBook book) {
		List<Message> all = new ArrayList<>();
		Questionnaire questionnaire = book.questionnaire();
		questionnaire.sections().forEach((section) -> all.addAll(List.of(section.heading(), section.introduction())));
		questionnaire.questions().forEach((question) -> all.addAll(texts(question)));
		questionnaire.prompts().forEach((prompt) -> all.addAll(List.of(prompt.shortLabel(), prompt.origin())));
		questionnaire.prompts()
			.forEach((prompt) -> prompt.assume().keySet().forEach((option) -> all.add(prompt.assumed(option))));
		book.declarations().forEach((setting) -> all.add(setting.because()));
		book.rules().forEach((rule) -> all.addAll(texts(rule)));
		book.sources().forEach((source) -> all.add(source.heading()));
		book.presets().forEach((preset) -> all.addAll(List.of(preset.heading(), preset.purpose())));
		book.situations().forEach((one) -> all.addAll(List.of(one.heading(), one.story(), one.reason())));
		return all.stream()
			.filter((text) -> !text.key().isEmpty())
			.distinct()
			.collect(Collectors.toMap(Message::key, (text) -> Objects.requireNonNull(text.written())));
	}

	private static List<Message> texts(Question question) {
		List<Message> texts = new ArrayList<>(List.of(question.wording(), question.whyAsked(), question.whyAssumed()));
		question.options()
			.forEach((option) -> texts.addAll(List.of(question.labelOf(option), question.meaningOf(option))));
		return texts;
	}

	private static List<Message> texts(Rule rule) {
		List<Message> texts = new ArrayList<>(List.of(rule.because(), rule.lead().orElse(Message.NONE)));
		rule.effects().forEach((effect) -> texts.addAll(List.of(effect.message(), effect.change())));
		return texts;
	}

}
