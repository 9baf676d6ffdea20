package dev.pghaadvisor.plan.shape;

import dev.pghaadvisor.questionnaire.Named;

/** Which files a download has. The ids are the values of the parameter {@code files}. */
public enum BundleKind implements Named {

	/** Everything that the platform has, usually with playbooks. */
	FULL,

	/** The config files, which people install by hand or with their own automation. */
	CONFIGS,

	/** Containers for a laptop. They run the config files of a separate, smaller plan. */
	DEMO

}
