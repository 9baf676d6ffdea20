package dev.pghaadvisor.report.view;

import java.util.stream.Stream;

/**
 * Heading of a shared report. All parts are optional.
 *
 * @param madeFor the person who makes the decision
 * @param madeBy the person who proposes the cluster
 * @param purpose what the cluster is for
 * @param revises when the report that this one revises was created, in UTC. It has no
 * link to that report, whose readers might be other people
 */
public record CoverPage(String madeFor, String madeBy, String purpose, String revises) {

	/** Maximum number of characters per line. */
	public static final int LONGEST = 100;

	public static final CoverPage EMPTY = new CoverPage("", "", "", "");

	/**
	 * @throws IllegalArgumentException if a part does not {@linkplain #fits fit}
	 */
	public CoverPage {
		if (!Stream.of(madeFor, madeBy, purpose, revises).allMatch(CoverPage::fits)) {
			throw new IllegalArgumentException("A line in a report can have " + LONGEST + " characters at most");
		}
	}

	/** Returns whether the text fits on one line. */
	public static boolean fits(String text) {
		return text.length() <= LONGEST && text.chars().noneMatch(Character::isISOControl);
	}

	public boolean isEmpty() {
		return this.madeFor.isBlank() && this.madeBy.isBlank() && this.purpose.isBlank();
	}

}
