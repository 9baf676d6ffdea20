package dev.pghaadvisor.review;

import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.text.Message;

/**
 * An input of the forecast, and where it comes from.
 *
 * @param value empty if the fact is unknown
 * @param file the file that states it, or empty
 */
public record Basis(String name, String value, Origin origin, String file, int line) {

	public enum Origin implements Named {

		STATED, DEFAULTED, UNKNOWN

	}

	/**
	 * @param line the line that states the value, if any
	 * @param whole whether the file is complete, so that an absent value has its default
	 */
	static Basis of(String name, Object value, Line line, boolean whole) {
		Origin origin = (line.number() > 0) ? Origin.STATED : whole ? Origin.DEFAULTED : Origin.UNKNOWN;
		return new Basis(name, (origin != Origin.UNKNOWN) ? value.toString() : "", origin, line.file(), line.number());
	}

	public Message source() {
		return Message.of("origin." + this.origin.id(), this.file, this.line);
	}

}
