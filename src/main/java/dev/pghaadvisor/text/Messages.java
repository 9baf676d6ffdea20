package dev.pghaadvisor.text;

import java.nio.charset.StandardCharsets;
import java.util.ResourceBundle;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import org.springframework.context.MessageSource;
import org.springframework.context.support.ResourceBundleMessageSource;

/**
 * The files in {@code messages}. The command line reads them without Spring's context.
 * Their patterns have no-break spaces, word joiners and backticks, which each medium
 * keeps or drops when it loads them.
 */
public final class Messages {

	/** For pages, where a number stays on one line with its unit and its range. */
	public static final MessageSource SOURCE = source((pattern) -> pattern.replace("`", ""));

	/** For {@link Prose} on pages. */
	static final MessageSource MARKED = source(UnaryOperator.identity());

	/** For the API, the command line and text files. */
	public static final MessageSource PLAIN = source((pattern) -> withPlainSpaces(pattern).replace("`", ""));

	static final MessageSource MARKDOWN = source(Messages::withPlainSpaces);

	private Messages() {
	}

	private static String withPlainSpaces(String pattern) {
		return pattern.replace('\u00a0', ' ').replace("\u2060", "");
	}

	private static MessageSource source(UnaryOperator<String> medium) {
		ResourceBundleMessageSource source = new ResourceBundleMessageSource() {
			@Override
			protected @Nullable String getStringOrNull(ResourceBundle bundle, String key) {
				return bundle.containsKey(key) ? medium.apply(bundle.getString(key)) : null;
			}
		};
		source.setBasenames("messages/reports", "messages/plan", "messages/pages", "messages/input",
				"messages/evidence", "messages/review", "messages/rules");
		source.setDefaultEncoding(StandardCharsets.UTF_8.name());
		source.setFallbackToSystemLocale(false);
		return source;
	}

}
