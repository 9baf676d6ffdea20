package dev.pghaadvisor.review.paste;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the output of {@code collect.sh} back into each host's files, with their own line
 * numbers.
 */
public final class Collected {

	private static final Pattern HEADER = Pattern
		.compile("(?m)^\\x{feff}?==> ([\\w.-]{1,64}:[ /][^\\r\\n]{1,200}) <== {0,200}(\\r?)$\\n?");

	private static final Pattern LEFT_OUT = Pattern.compile("(?m)^<(\\d{1,5}) lines hidden> {0,200}$");

	private static final Pattern NAME = Pattern.compile("([\\w.-]{2,64}):[ /].*");

	private static final String UNFINISHED = "\n<no final newline>\n";

	private final Map<String, Upload> files = new LinkedHashMap<>();

	private long restored;

	private Collected() {
	}

	/**
	 * Other uploads stay as they are, except that each gets a name of its own.
	 * @throws UnreadableInputException if the uploads exceed a limit
	 */
	public static List<Upload> unpack(List<Upload> uploads) {
		Upload.checkLimits(uploads);
		Collected collected = new Collected();
		uploads.forEach(collected::split);
		return List.copyOf(collected.files.values());
	}

	/** The text of {@code collect.sh}. */
	public static String script() {
		return Resources.text("collect.sh");
	}

	/** The host that a file was collected on, or empty. */
	public static String host(String name) {
		Matcher collected = NAME.matcher(name);
		return collected.matches() ? collected.group(1) : "";
	}

	/** Returns whether the name stands for a command's output instead of a file. */
	public static boolean isOutput(String name) {
		return name.startsWith(host(name) + ": ");
	}

	private void split(Upload upload) {
		String text = upload.text();
		List<MatchResult> headers = HEADER.matcher(text).results().toList();
		add(upload.name(), headers.isEmpty() ? text : text.substring(0, headers.get(0).start()));
		for (int place = 0; place < headers.size(); place++) {
			MatchResult header = headers.get(place);
			String body = text.substring(header.end(),
					(place + 1 < headers.size()) ? headers.get(place + 1).start() : text.length());
			// A carriage return after the header was added on the way here.
			body = header.group(2).isEmpty() ? body : body.replace("\r\n", "\n");
			body = body.endsWith(UNFINISHED) ? body.substring(0, body.length() - UNFINISHED.length()) : body;
			add(header.group(1), LEFT_OUT.matcher(body).replaceAll(this::comments));
		}
	}

	private String comments(MatchResult mark) {
		int lines = Math.max(1, Integer.parseInt(mark.group(1)));
		this.restored += lines;
		if (this.restored > Upload.MAX_BYTES / 20) {
			throw UnreadableInputException.tooLarge();
		}
		return "#\n".repeat(lines - 1) + "#";
	}

	private void add(String name, String text) {
		if (this.files.size() >= Upload.MAX_PARTS) {
			throw UnreadableInputException.tooManyFiles();
		}
		Upload file = new Upload(name, text);
		// A later copy from the same host replaces the earlier one.
		boolean anyHost = host(name).matches("|localhost.*");
		for (int copy = 2; anyHost && this.files.containsKey(file.name()); copy++) {
			file = new Upload(name + " (" + copy + ")", text);
		}
		if (!text.isBlank()) {
			this.files.put(file.name(), file);
		}
	}

}
