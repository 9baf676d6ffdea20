package dev.pghaadvisor.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Splits text using the syntax of shells, HAProxy, Keepalived, nftables and pg_hba.conf.
 * Spaces separate words unless they are quoted or escaped, and a hash starts a comment.
 */
final class Words {

	private Words() {
	}

	/** Returns the words of each non-empty line. */
	static List<List<String>> of(String text) {
		return text.lines().map(Words::split).filter((line) -> !line.isEmpty()).toList();
	}

	/** Returns the lines in the first block with the given name. */
	static List<List<String>> block(List<List<String>> lines, String name) {
		List<List<String>> block = new ArrayList<>();
		int start = lines.indexOf(List.of(name, "{"));
		for (int line = start + 1; !lines.get(line).equals(List.of("}")); line++) {
			block.add(lines.get(line));
		}
		return block;
	}

	/** Returns the rest of the only line that starts with these words. */
	static List<String> after(List<List<String>> lines, String... start) {
		Predicate<List<String>> wanted = (line) -> line.size() >= start.length
				&& line.subList(0, start.length).equals(List.of(start));
		List<List<String>> found = lines.stream().filter(wanted).toList();
		if (found.size() != 1) {
			throw new AssertionError(found.size() + " lines start with " + List.of(start));
		}
		return found.get(0).subList(start.length, found.get(0).size());
	}

	private static List<String> split(String line) {
		List<String> words = new ArrayList<>();
		StringBuilder word = new StringBuilder();
		boolean begun = false;
		char quote = 0;
		for (int place = 0; place < line.length(); place++) {
			char letter = line.charAt(place);
			if (quote == 0 && Character.isWhitespace(letter)) {
				if (begun) {
					words.add(word.toString());
				}
				word.setLength(0);
				begun = false;
				continue;
			}
			if (quote == 0 && letter == '#' && !begun) {
				break;
			}
			begun = true;
			if (letter == quote) {
				quote = 0;
			}
			else if (quote == 0 && (letter == '"' || letter == '\'')) {
				quote = letter;
			}
			else if (letter == '\\' && quote != '\'' && place + 1 < line.length()) {
				word.append(line.charAt(++place));
			}
			else {
				word.append(letter);
			}
		}
		if (begun) {
			words.add(word.toString());
		}
		return words;
	}

}
