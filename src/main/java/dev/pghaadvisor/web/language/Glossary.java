package dev.pghaadvisor.web.language;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Replaces German terms that read as literal translations. The phrasebook is frozen,
 * because earlier reports keep their words.
 */
final class Glossary {

	private static final Map<Pattern, String> TERMS = Map.of(Pattern.compile("\\b([Vv])oll(e[nms]? Design)"),
			"$1ollständig$2", Pattern.compile("^Voll(?=[,:]|$)"), "Vollständig", Pattern.compile("\\bZeugen?\\b"),
			"Witness", Pattern.compile("verliert den Strom"), "hat einen Stromausfall");

	private Glossary() {
	}

	static String current(String text, Locale locale) {
		String current = text;
		if (locale.getLanguage().equals(Locale.GERMAN.getLanguage())) {
			for (Map.Entry<Pattern, String> term : TERMS.entrySet()) {
				current = term.getKey().matcher(current).replaceAll(term.getValue());
			}
		}
		return current;
	}

}
