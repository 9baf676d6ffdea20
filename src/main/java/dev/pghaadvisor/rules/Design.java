package dev.pghaadvisor.rules;

import dev.pghaadvisor.questionnaire.Named;

/** The two designs. */
public enum Design implements Named {

	SIMPLE, FULL;

}
