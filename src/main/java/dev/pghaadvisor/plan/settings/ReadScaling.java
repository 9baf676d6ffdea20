package dev.pghaadvisor.plan.settings;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** Specifies whether applications read from replicas. */
public enum ReadScaling implements Named {

	NONE,

	/** Applications will read from replicas within about a year. */
	PLANNED,

	NOW;

	public static final Choice.Asked<ReadScaling> CHOICE = new Choice.Asked<>("read-scaling",
			Values.of(ReadScaling.class));

}
