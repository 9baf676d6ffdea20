package dev.pghaadvisor.rules;

import dev.pghaadvisor.questionnaire.Named;

/** How another host takes over. The rules decide it together with the design. */
public enum Failover implements Named {

	AUTOMATIC,

	/** The cluster has one member. A person repairs it or promotes a standby. */
	MANUAL;

	/** The key in a rule's conditions. */
	public static final String CONDITION = "failover";

}
