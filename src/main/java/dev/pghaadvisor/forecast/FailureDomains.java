package dev.pghaadvisor.forecast;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** Hardware that hosts share. */
enum FailureDomains implements Named {

	SEPARATE,

	/** Treated as separate, with a warning. */
	UNKNOWN,

	/** At least two hosts share a hypervisor, a rack or storage. */
	SHARED;

	static final Choice.Asked<FailureDomains> CHOICE = new Choice.Asked<>("failure-domains",
			Values.of(FailureDomains.class));

}
