package dev.pghaadvisor.plan.shape;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** What follows the cluster and takes over when a person promotes it. */
public enum Standby implements Named {

	NONE,

	/** The second of two servers. Each is a cluster with one member. */
	SERVER,

	/** A cluster or one server in a second site, with its own etcd. */
	SITE;

	public static final Choice.Ruled<Standby> CHOICE = new Choice.Ruled<>("standby", Values.of(Standby.class));

}
