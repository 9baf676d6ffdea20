package dev.pghaadvisor.web.language;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * The phrasebooks for all languages except English.
 *
 * @param books the phrasebooks, keyed by language
 */
record Phrasebooks(Map<Language, Phrasebook> books) {

	/** The phrasebook for a page, or null if the page stays in English. */
	@Nullable Phrasebook of(Locale locale) {
		return Language.of(locale.getLanguage()).map(this.books::get).orElse(null);
	}

	/**
	 * Loads the built-in phrasebooks.
	 * @param unknown receives each untranslated sentence with its language
	 */
	static Phrasebooks shipped(BiConsumer<Language, String> unknown) {
		return new Phrasebooks(Arrays.stream(Language.values())
			.filter((language) -> language != Language.ENGLISH)
			.collect(Collectors.toMap(Function.identity(), (language) -> new Phrasebook(Phrasebook.read(language),
					(sentence) -> unknown.accept(language, sentence)))));
	}

}
