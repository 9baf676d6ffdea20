package dev.pghaadvisor.questionnaire;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/** Normalises values pasted from system tools, and suggests valid names. */
public final class Typed {

	/** Maximum length of a name. */
	private static final int LONGEST = 300;

	/**
	 * {@code ip -br link} prints {@code eth0@if3}, and {@code ip link} prints
	 * {@code 2: eth0:}.
	 */
	private static final Pattern INTERFACE = Pattern.compile("(?:[0-9]+: )?([^@ ]+)(?:@[A-Za-z0-9._-]+)?");

	/** Interface names that the kernel and udev always write in lower case. */
	private static final Pattern COMMON_INTERFACE = Pattern.compile("(?i)(eth|eno|ens|bond)[0-9]+");

	private Typed() {
	}

	/** Splits a list that is written as a single string. */
	public static List<String> list(String given) {
		return Arrays.stream(given.split("[,;\\s\\p{Z}]+")).filter((entry) -> !entry.isEmpty()).toList();
	}

	/** The interface name without the prefix or suffix that system tools print. */
	public static String networkInterface(String text) {
		Matcher printed = INTERFACE.matcher(text);
		String name = printed.matches() ? printed.group(1) : text;
		return COMMON_INTERFACE.matcher(name).matches() ? name.toLowerCase(Locale.ROOT) : name;
	}

	/**
	 * Replaces the invalid characters in a name. Returns null if the name is still
	 * invalid.
	 * @param joint the replacement for invalid characters
	 */
	public static @Nullable String corrected(String refused, String joint, Function<String, ?> make) {
		if (refused.length() > LONGEST) {
			return null;
		}
		String name = Normalizer.normalize(refused.replace("\u00df", "ss"), Normalizer.Form.NFD)
			.replaceAll("\\p{M}", "")
			.replaceAll("[^A-Za-z0-9._-]+", joint)
			.replaceAll("^[^A-Za-z0-9]+|[^A-Za-z0-9]+$", "");
		try {
			return name.equals(refused) ? null : make.apply(name).toString();
		}
		catch (IllegalArgumentException ex) {
			return null;
		}
	}

}
