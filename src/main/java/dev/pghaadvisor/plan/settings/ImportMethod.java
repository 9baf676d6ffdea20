package dev.pghaadvisor.plan.settings;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/**
 * How an existing server's data is expected to move. The check on the hosts has the last
 * word.
 */
public enum ImportMethod implements Named {

	NONE, PHYSICAL, LOGICAL;

	public static final Choice.Ruled<ImportMethod> CHOICE = new Choice.Ruled<>("import-method",
			Values.of(ImportMethod.class));

}
