package dev.pghaadvisor.web.language;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.Messages;

/** Renders a value in the reader's language. Text without a translation stays English. */
final class Translator {

	/** Most sites never show a second language, so each is loaded on first use. */
	private final Map<Language, Phrasebook> books = new ConcurrentHashMap<>();

	private final RuleBook rules;

	private final BiConsumer<Language, String> unknown;

	/**
	 * @param rules the rules that the site runs
	 * @param unknown receives each untranslated sentence with its language
	 */
	Translator(RuleBook rules, BiConsumer<Language, String> unknown) {
		this.rules = rules;
		this.unknown = unknown;
	}

	String render(Object value, Locale locale) {
		Language language = Language.of(locale.getLanguage()).orElse(Language.ENGLISH);
		if (language == Language.ENGLISH) {
			return value.toString();
		}
		if (!(value instanceof Message message) || message.english().isEmpty()) {
			return book(language).translate(value.toString());
		}
		return byKey(message, language, locale).orElseGet(() -> book(language).translate(message.english()));
	}

	/**
	 * A rule can have said something else when a report was stored, so its exact wording
	 * comes first. A custom rule can reuse a shipped id, so it only has its wording.
	 */
	private Optional<String> byKey(Message message, Language language, Locale locale) {
		if (!message.key().startsWith("rule.")) {
			return message.in(locale);
		}
		return book(language).known(message.english())
			.or(() -> this.rules.version().equals(RuleBook.bundled().version()) ? message.in(locale)
					: Optional.empty());
	}

	Phrasebook book(Language language) {
		return this.books.computeIfAbsent(language, this::read);
	}

	/** Rule sentences also appear inside other text, which the phrasebook takes apart. */
	private Phrasebook read(Language language) {
		Phrasebook book = new Phrasebook(Phrasebook.read(language),
				(sentence) -> this.unknown.accept(language, sentence));
		Locale locale = Locale.forLanguageTag(language.id());
		RuleTexts.of(RuleBook.bundled())
			.forEach((key, text) -> new Message(key, List.of(), text).in(locale)
				.ifPresent((translated) -> book.learn(text, translated)));
		ResourceBundle english = ResourceBundle.getBundle(Messages.SENTENCES, Locale.ROOT);
		ResourceBundle other = ResourceBundle.getBundle(Messages.SENTENCES, locale);
		english.keySet().forEach((key) -> book.learnFormat(english.getString(key), other.getString(key)));
		return book;
	}

}
