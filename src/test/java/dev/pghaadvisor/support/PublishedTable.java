package dev.pghaadvisor.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.assertj.core.api.Assertions.assertThat;

/** A Markdown table that is generated from lab records. */
public final class PublishedTable {

	private PublishedTable() {
	}

	/**
	 * Compares a table with the page's table that has the same first heading.
	 * {@code -Dgoldens=update} writes it to the page.
	 */
	public static void compare(Path page, String table) throws IOException {
		String start = table.substring(0, table.indexOf('|', 1));
		Pattern published = Pattern.compile("(?m)^" + Pattern.quote(start) + ".*\\n\\|---.*\\n(\\|.*\\n)*");
		String expected = published.matcher(Files.readString(page)).replaceFirst(Matcher.quoteReplacement(table));
		if (System.getProperty("goldens", "").equals("update")) {
			Files.writeString(page, expected);
		}
		assertThat(Files.readString(page))
			.as("Run the lab again, or publish that its results are outdated with -Dgoldens=update")
			.containsPattern(published)
			.isEqualTo(expected);
	}

}
