package dev.pghaadvisor.plan.network;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** Encryption of the cluster's network traffic. */
public enum Transport implements Named {

	/** Encrypted and authenticated. */
	TLS,

	/** Unencrypted. */
	PLAIN;

	public static final Choice.Ruled<Transport> CHOICE = new Choice.Ruled<>("transport", Values.of(Transport.class));

}
