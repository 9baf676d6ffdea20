package dev.pghaadvisor.component.patroni;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** Kind of work that the database does. */
enum Work implements Named {

	/** Many short transactions. */
	OLTP("oltp"),

	/** Transactions and reports. */
	MIXED("mixed"),

	/** A few large queries at a time. */
	ANALYTICS("analytics");

	static final Choice.Asked<Work> CHOICE = new Choice.Asked<>("work", Values.of(Work.class));

	private final String id;

	Work(String id) {
		this.id = id;
	}

	@Override
	public String id() {
		return this.id;
	}

}
