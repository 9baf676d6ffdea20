package dev.pghaadvisor.plan.settings;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/**
 * The assumed database size, which is the upper end of the range that the user selected.
 */
public enum DatabaseSize implements Named {

	SMALL(50), MEDIUM(500),

	/** This range is open-ended, so 1 TB is assumed. */
	LARGE(1000);

	public static final Choice.Asked<DatabaseSize> CHOICE = new Choice.Asked<>("workload",
			Values.of(DatabaseSize.class));

	private final int gigabytes;

	DatabaseSize(int gigabytes) {
		this.gigabytes = gigabytes;
	}

	/** The range that a real size falls into. */
	public static DatabaseSize holding(int gigabytes) {
		return (gigabytes <= SMALL.gigabytes) ? SMALL : (gigabytes <= MEDIUM.gigabytes) ? MEDIUM : LARGE;
	}

	/** The total size of all tables and indexes, in GB. */
	public int gigabytes() {
		return this.gigabytes;
	}

}
