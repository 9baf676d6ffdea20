package dev.pghaadvisor.yaml;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.regex.Pattern;

import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;

/** Decodes a YAML file that an editor, shell or chat app might have altered. */
public final class FileText {

	/**
	 * Matches a Markdown code fence but not its line break, so that line numbers stay
	 * correct.
	 */
	private static final Pattern FENCE = Pattern.compile("(?m)^```[a-z]*[ \t]*$");

	private FileText() {
	}

	/**
	 * Decodes a file, removes Markdown code fences, and normalises spaces. Tabs in
	 * indentation are kept because their width is unknown. All other tabs are replaced.
	 */
	public static String of(byte[] bytes) {
		StringBuilder text = new StringBuilder(FENCE.matcher(decoded(bytes)).replaceAll("").replace('\u00a0', ' '));
		boolean indentation = true;
		for (int place = 0; place < text.length(); place++) {
			char character = text.charAt(place);
			if (character == '\t' && !indentation) {
				text.setCharAt(place, ' ');
			}
			indentation = character == '\n' || character == '\r' || (indentation && " \t".indexOf(character) >= 0);
		}
		return text.toString();
	}

	/** Zips and other archives have zero bytes, which no text has once it is decoded. */
	public static boolean isText(byte[] bytes) {
		return decoded(bytes).indexOf('\0') < 0;
	}

	/**
	 * Decodes UTF-8, unless a byte-order mark says UTF-16. Invalid bytes, such as a
	 * Windows-1252 umlaut in a comment, become replacement characters.
	 */
	public static String decoded(byte[] bytes) {
		try (BOMInputStream in = BOMInputStream.builder()
			.setByteArray(bytes)
			.setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
			.get()) {
			return IOUtils.toString(in, Objects.requireNonNullElse(in.getBOMCharsetName(), "UTF-8"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
