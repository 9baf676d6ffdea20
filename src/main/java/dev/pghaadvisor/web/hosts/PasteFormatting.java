package dev.pghaadvisor.web.hosts;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Removes the formatting of wikis, tickets and chats. */
final class PasteFormatting {

	private static final Pattern INLINE = Pattern.compile("(?i)[*]{2,}|`|</?(a|b|code|em|i|span|strong|tt)( [^<>]*)?>");

	private static final Pattern BLOCK = Pattern.compile("(?i)</?(br|li|ol|p|ul)( [^<>]*)?/?>");

	private static final Pattern LINK = Pattern.compile("\\[([^\\[\\]]+)\\]\\([^()]*\\)");

	private static final Pattern STRUCK = Pattern.compile("(?i)~[^~\\s][^~]*~|<(s|del|strike)>|\\u0336");

	private static final Pattern EMPHASIS = Pattern
		.compile("(?<![\\w*.-])([*]|__?)([\\p{L}0-9][\\p{L}0-9.:/@ -]{0,300}?)\\1(?![\\w*])");

	private static final Pattern BRACKETED = Pattern
		.compile("(?:<|\\{\\{|\\[\\[)([0-9]{1,3}(?:[.][0-9]{1,3}){3}(?:/[0-9]{1,2})?)(?:>|\\}\\}|\\]\\])");

	private PasteFormatting() {
	}

	/** Comes first, because a line that starts with a bracket looks like JSON. */
	static String withoutBrackets(String text) {
		return BRACKETED.matcher(LINK.matcher(text).replaceAll("$1")).replaceAll("$1");
	}

	/** Skips the lines with strikethrough, which says that a host is gone. */
	static List<String> withoutStyles(List<String> lines, Listing listing) {
		List<String> bare = new ArrayList<>();
		for (String line : lines) {
			boolean struck = STRUCK.matcher(line).find();
			if (struck) {
				listing.skip(bare.size(), line);
			}
			String text = BLOCK.matcher(INLINE.matcher(line).replaceAll("")).replaceAll(" ");
			bare.add(struck ? "" : EMPHASIS.matcher(text).replaceAll("$2"));
		}
		return bare;
	}

}
