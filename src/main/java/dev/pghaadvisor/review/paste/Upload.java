package dev.pghaadvisor.review.paste;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/** A file or a paste. Its text can contain passwords. */
public record Upload(String name, String text) {

	public static final int MAX_FILES = 64;

	/** One paste can hold several files. */
	public static final int MAX_PARTS = 4 * MAX_FILES;

	public static final int MAX_BYTES = 2 * 1024 * 1024;

	/** The start of a zip, which stands for the whole text of any archive. */
	public static final String ARCHIVE = "PK\3\4";

	private static final int LONGEST_NAME = 200;

	private static final Pattern UNSEEN = Pattern.compile("[\\p{Cc}\\p{Cf}]");

	public Upload {
		name = UNSEEN.matcher(name.substring(Math.max(0, name.length() - LONGEST_NAME))).replaceAll("").strip();
		name = name.isEmpty() ? "paste" : name;
		text = (text.startsWith(ARCHIVE) || name.matches("(?i).*[.](zip|tar|t?gz|xz|bz2|zst|7z|rar)")) ? ARCHIVE : text;
	}

	/**
	 * @throws UnreadableInputException if the files exceed a limit
	 */
	public static void checkLimits(List<Upload> uploads) {
		if (uploads.size() > MAX_FILES) {
			throw UnreadableInputException.tooManyFiles();
		}
		if (uploads.stream().mapToLong((one) -> one.text.getBytes(StandardCharsets.UTF_8).length).sum() > MAX_BYTES) {
			throw UnreadableInputException.tooLarge();
		}
	}

	@Override
	public String toString() {
		return this.name;
	}

}
