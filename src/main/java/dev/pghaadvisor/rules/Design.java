package dev.pghaadvisor.rules;

import dev.pghaadvisor.questionnaire.Named;

/** The two designs. */
public enum Design implements Named {

	SIMPLE, FULL;

	public Design other() {
		return (this == SIMPLE) ? FULL : SIMPLE;
	}

}
