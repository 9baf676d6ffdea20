package dev.pghaadvisor.plan.shape;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** Location of the hosts. */
public enum Placement implements Named {

	/** In one site, or with no site assigned. */
	TOGETHER,

	/** Spread across three sites, any of which can fail. */
	THREE_SITES;

	public static final Choice.Ruled<Placement> CHOICE = new Choice.Ruled<>("placement", Values.of(Placement.class));

}
