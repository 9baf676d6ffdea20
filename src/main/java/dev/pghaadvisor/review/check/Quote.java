package dev.pghaadvisor.review.check;

import dev.pghaadvisor.review.paste.Line;

/** A line as it may be shown. It keeps nothing that might be a secret. */
public record Quote(String file, int line, String text) {

	public static Quote of(Line line) {
		return new Quote(line.file(), line.number(), line.shown());
	}

}
