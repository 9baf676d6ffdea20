package dev.pghaadvisor.plan.shape;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** Location of the hosts. */
public enum Placement implements Named {

	/** All hosts are in one site or have no site assigned. */
	TOGETHER,

	/**
	 * The hosts are spread across three sites, so the cluster survives the failure of any
	 * one site.
	 */
	THREE_SITES;

	public static final Choice.Ruled<Placement> CHOICE = new Choice.Ruled<>("placement", Values.of(Placement.class));

}
