package dev.pghaadvisor.questionnaire;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The most that a new answer or inventory value does to a running cluster. */
public enum ChangeEffect implements Named {

	/**
	 * Only verdicts, warnings and comments change, because a running cluster keeps its
	 * layout.
	 */
	ADVICE,

	SSH, RELOAD, RESTART, INSTALL, REPOSITORY, HOSTS, UPGRADE, @JsonProperty("by-hand")
	BY_HAND, FIXED

}
