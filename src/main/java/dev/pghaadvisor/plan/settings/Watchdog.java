package dev.pghaadvisor.plan.settings;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** What resets a leader's host when Patroni there no longer says that it is well. */
public enum Watchdog implements Named {

	/** Nothing is set up; Patroni still uses a device that postgres may open. */
	NONE("none", "automatic"),

	/** A timer of the kernel, which a kernel that stands still does not keep. */
	SOFTDOG("softdog", "automatic"),

	/** Of the machine or of its hypervisor; nobody leads without it. */
	DEVICE("device", "required");

	public static final Choice.Ruled<Watchdog> CHOICE = new Choice.Ruled<>("watchdog", Values.of(Watchdog.class));

	/**
	 * Patroni's {@code safety_margin}: so many seconds before its lock expires the host
	 * is reset.
	 */
	public static final int MARGIN = 5;

	private final String id;

	private final String mode;

	Watchdog(String id, String mode) {
		this.id = id;
		this.mode = mode;
	}

	@Override
	public String id() {
		return this.id;
	}

	/** Patroni's {@code watchdog.mode}. */
	public String mode() {
		return this.mode;
	}

}
