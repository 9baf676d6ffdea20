package dev.pghaadvisor.web.language;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;

import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Medium;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.Wording;

/** Puts a page's values into the reader's language. */
final class Translator {

	/** The translations only fit these words, and a site's own rules can reuse a key. */
	private final Map<String, String> shipped = RuleTexts.of(RuleBook.bundled());

	String render(Object value, Locale locale) {
		boolean english = Language.of(locale.getLanguage()).orElse(Language.ENGLISH) == Language.ENGLISH;
		return new Wording(Medium.PAGE, locale, (text) -> !english && isShipped(text)).of(value);
	}

	private boolean isShipped(Message text) {
		String english = this.shipped.containsKey(text.key()) ? this.shipped.get(text.key())
				: Medium.PLAIN.messages().getMessage(text.key(), null, null, Locale.ENGLISH);
		return Objects.equals(text.written(), english);
	}

}
