package dev.pghaadvisor.plan;

/**
 * The order in which components start. Each phase depends on the earlier ones. Files,
 * services and plays follow this order.
 */
public enum Phase {

	/** Kernel settings and firewall. */
	KERNEL,

	/** The store for the leader key. */
	STORE,

	/** PostgreSQL and Patroni. */
	DATABASE,

	/** Add-ons for services that are already running. */
	OPTION,

	/** The entry point for clients. */
	ROUTING

}
