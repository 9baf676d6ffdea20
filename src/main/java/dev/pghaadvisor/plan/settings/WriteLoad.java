package dev.pghaadvisor.plan.settings;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** Peak WAL write rate. */
public enum WriteLoad implements Named {

	LOW(1), MODERATE(10),

	/** The range is open-ended, so five times its lower bound is assumed. */
	HEAVY(50);

	public static final Choice.Asked<WriteLoad> CHOICE = new Choice.Asked<>("write-load", Values.of(WriteLoad.class));

	private final int peak;

	WriteLoad(int peak) {
		this.peak = peak;
	}

	/** Peak WAL rate in MB/s, at the upper end of the selected range. */
	public int peak() {
		return this.peak;
	}

}
