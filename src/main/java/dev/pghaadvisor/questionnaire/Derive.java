package dev.pghaadvisor.questionnaire;

import java.util.Map;

/**
 * How much a request leaves to the advisor. Without this parameter, omitted answers and
 * inventory fields keep the defaults that earlier releases used.
 */
public enum Derive implements Named {

	/** Omitted values use their defaults. */
	NONE,

	/** Omitted RAM, cores and WAL space follow the workload. */
	HARDWARE,

	/** As in the wizard: the hardware and omitted answers follow the given answers. */
	ALL;

	/** The name of this parameter among the answers. */
	public static final String KEY = "derive";

	/**
	 * The request that the wizard starts with. Custom rules can use the key for a
	 * question.
	 */
	public static Map<String, String> wizardDefaults(Questionnaire questionnaire) {
		return questionnaire.asks(KEY) ? Map.of() : Map.of(KEY, ALL.id());
	}

}
