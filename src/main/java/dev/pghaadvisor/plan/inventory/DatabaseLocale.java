package dev.pghaadvisor.plan.inventory;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/** The locale that initdb gets. The encoding is always UTF-8. */
public record DatabaseLocale(String name) {

	private static final Pattern NATIONAL = Pattern.compile("(?i)([a-z]{2,3})[_-]([a-z]{2})([.]utf-?8)?");

	public static final DatabaseLocale USUAL = new DatabaseLocale("C.UTF-8");

	public DatabaseLocale {
		Matcher parts = NATIONAL.matcher(name);
		if (name.matches("(?i)c|posix|c[.]utf-?8")) {
			name = name.contains(".") ? "C.UTF-8" : "C";
		}
		else if (parts.matches() && isKnown(parts.group(1), parts.group(2))) {
			name = parts.group(1).toLowerCase(Locale.ROOT) + "_" + parts.group(2).toUpperCase(Locale.ROOT) + ".UTF-8";
		}
		else {
			throw new InvalidInputException(Message.of("invalid.locale", Shown.of(name)));
		}
	}

	/** Catches typos such as en_UK. Only a host knows which locales its C library has. */
	private static boolean isKnown(String language, String country) {
		return (language.length() == 3 || List.of(Locale.getISOLanguages()).contains(language.toLowerCase(Locale.ROOT)))
				&& List.of(Locale.getISOCountries()).contains(country.toUpperCase(Locale.ROOT));
	}

	/** Returns whether the locale needs no package. */
	public boolean builtIn() {
		return this.name.startsWith("C");
	}

	@Override
	public String toString() {
		return this.name;
	}

}
