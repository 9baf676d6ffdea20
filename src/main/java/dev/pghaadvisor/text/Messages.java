package dev.pghaadvisor.text;

import java.nio.charset.StandardCharsets;

import org.springframework.context.MessageSource;
import org.springframework.context.support.ResourceBundleMessageSource;

/**
 * The files in {@code messages}. The command line reads them without Spring's context.
 */
public final class Messages {

	public static final MessageSource SOURCE = source();

	private Messages() {
	}

	private static MessageSource source() {
		ResourceBundleMessageSource source = new ResourceBundleMessageSource();
		source.setBasenames("messages/reports", "messages/plan", "messages/pages", "messages/input",
				"messages/evidence", "messages/review", "messages/rules");
		source.setDefaultEncoding(StandardCharsets.UTF_8.name());
		source.setFallbackToSystemLocale(false);
		return source;
	}

}
