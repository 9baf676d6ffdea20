package dev.pghaadvisor.plan.shape;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** The number of simultaneous database host failures that the cluster must survive. */
public enum HostFailures implements Named {

	ONE, TWO;

	public static final Choice.Asked<HostFailures> CHOICE = new Choice.Asked<>("host-failures",
			Values.of(HostFailures.class));

}
