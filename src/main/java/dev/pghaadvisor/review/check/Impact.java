package dev.pghaadvisor.review.check;

/** What a finding does to the cluster, worst first. The order is our judgement. */
public enum Impact {

	/** Writes don't follow a new leader, even in a switchover. */
	NO_WRITES,

	NO_FAILOVER,

	/** A failover might not work. */
	DOUBT,

	/** Something else is broken or open now, or rests on one host. */
	NOW,

	/** The cluster doesn't do what its author set up. */
	INTENT,

	/** An unprotected port is published, or on a public address. */
	EXPOSED,

	/** After an ordinary failure or restart, someone has to step in. */
	REPAIR,

	/** General hardening, which the four answers already state. */
	HARDENING,

	WEAK_DEFAULT

}
