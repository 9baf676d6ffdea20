package dev.pghaadvisor.text;

import java.nio.charset.StandardCharsets;
import java.util.ResourceBundle;

import org.jspecify.annotations.Nullable;

import org.springframework.context.MessageSource;
import org.springframework.context.support.ResourceBundleMessageSource;

/**
 * Where text is shown. Patterns and rule files have no-break spaces, word joiners and
 * backticks, which each medium keeps or drops before any argument is filled in.
 */
public enum Medium {

	/** Keeps a number on one line with its unit and its range. */
	PAGE(true, false),

	/** A page's {@link Prose}. */
	MARKED_PAGE(true, true),

	/** The API, the command line and text files. */
	PLAIN(false, false),

	MARKDOWN(false, true);

	private final boolean unbroken;

	private final boolean marked;

	private final MessageSource messages = new Patterns(this);

	Medium(boolean unbroken, boolean marked) {
		this.unbroken = unbroken;
		this.marked = marked;
	}

	/**
	 * The files in {@code messages}. The command line reads them without Spring's
	 * context.
	 */
	public MessageSource messages() {
		return this.messages;
	}

	String adapt(String source) {
		String spaced = this.unbroken ? source : source.replace('\u00a0', ' ').replace("\u2060", "");
		return this.marked ? spaced : spaced.replace("`", "");
	}

	private static final class Patterns extends ResourceBundleMessageSource {

		private final Medium medium;

		Patterns(Medium medium) {
			this.medium = medium;
			setBasenames("messages/reports", "messages/plan", "messages/pages", "messages/input", "messages/evidence",
					"messages/review", "messages/rules");
			setDefaultEncoding(StandardCharsets.UTF_8.name());
			setFallbackToSystemLocale(false);
		}

		@Override
		protected @Nullable String getStringOrNull(ResourceBundle bundle, String key) {
			return bundle.containsKey(key) ? this.medium.adapt(bundle.getString(key)) : null;
		}

	}

}
