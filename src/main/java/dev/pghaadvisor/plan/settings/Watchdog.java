package dev.pghaadvisor.plan.settings;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** Watchdog that resets the leader's host when Patroni stops sending keepalives. */
public enum Watchdog implements Named {

	/**
	 * No watchdog is set up, but Patroni still uses a watchdog device if the postgres
	 * user can open it.
	 */
	NONE("automatic"),

	/** A kernel timer, which doesn't fire if the kernel hangs. */
	SOFTDOG("automatic"),

	/**
	 * A hardware or hypervisor watchdog device. A host can't become the leader without
	 * this device.
	 */
	DEVICE("required");

	public static final Choice.Ruled<Watchdog> CHOICE = new Choice.Ruled<>("watchdog", Values.of(Watchdog.class));

	/**
	 * Patroni's {@code safety_margin}, which makes the watchdog fire this many seconds
	 * before the leader lock expires.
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
