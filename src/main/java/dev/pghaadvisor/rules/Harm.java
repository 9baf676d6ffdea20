package dev.pghaadvisor.rules;

import dev.pghaadvisor.questionnaire.Named;

/**
 * How much a warning matters, starting with the worst. Reports list risks in this order.
 */
public enum Harm implements Named {

	/** Can cost the data or days of downtime. Shown beside the verdict. */
	GRAVE,

	/** Can cause a long outage or lose recent commits. */
	SERIOUS,

	/** Any other risk. This is the default. */
	MODERATE,

	/** Worth knowing, but not a risk. */
	NOTE

}
