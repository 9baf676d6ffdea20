package dev.pghaadvisor.report.change;

/**
 * A difference between two reports. A missing value is shown as "-".
 *
 * @param what a setting, a rule or a file
 * @param then the earlier value
 * @param now the later value
 */
public record Difference(String what, String then, String now) {

	/** Placeholder for a missing value. */
	static final String ABSENT = "-";

}
