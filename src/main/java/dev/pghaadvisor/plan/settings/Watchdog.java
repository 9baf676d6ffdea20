package dev.pghaadvisor.plan.settings;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** Watchdog that resets the leader's host when Patroni stops sending keepalives. */
public enum Watchdog implements Named {

	/** Nothing is set up, but Patroni still uses any device that postgres can open. */
	NONE("automatic"),

	/** A kernel timer, which doesn't fire if the kernel hangs. */
	SOFTDOG("automatic"),

	/**
	 * A hardware or hypervisor device. A host can't become the leader without this
	 * device.
	 */
	DEVICE("required");

	public static final Choice.Ruled<Watchdog> CHOICE = new Choice.Ruled<>("watchdog", Values.of(Watchdog.class));

	/**
	 * Patroni's {@code safety_margin}: seconds between the reset and the lock's expiry.
	 */
	public static final int MARGIN = 5;

	private final String mode;

	Watchdog(String mode) {
		this.mode = mode;
	}

	/** Patroni's {@code watchdog.mode}. */
	public String mode() {
		return this.mode;
	}

}
