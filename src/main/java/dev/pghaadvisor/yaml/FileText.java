package dev.pghaadvisor.yaml;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

import org.yaml.snakeyaml.reader.UnicodeReader;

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
	 * Decodes UTF-8, UTF-16 or Windows-1252. Removes a byte-order mark and Markdown code
	 * fences, and normalises spaces. Tabs in indentation are kept because their width is
	 * unknown. All other tabs are replaced.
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

	/** Decodes UTF-8, UTF-16 or Windows-1252, and changes nothing else. */
	public static String decoded(byte[] bytes) {
		// YAML starts with an ASCII character, which has one zero byte in UTF-16.
		if (bytes.length > 1 && (bytes[0] == 0) != (bytes[1] == 0)) {
			return new String(bytes, (bytes[0] == 0) ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
		}
		StringWriter text = new StringWriter();
		try (UnicodeReader reader = new UnicodeReader(new ByteArrayInputStream(bytes))) {
			reader.transferTo(text);
			return text.toString();
		}
		catch (IOException ex) {
			// All values are ASCII, so guessing the wrong encoding affects only comments.
			return new String(bytes, Charset.forName("windows-1252"));
		}
	}

}
