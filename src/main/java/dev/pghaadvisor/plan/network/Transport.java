package dev.pghaadvisor.plan.network;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** The encryption mode for the cluster's network traffic. */
public enum Transport implements Named {

	/** Traffic is encrypted and authenticated. */
	TLS,

	/** Traffic is not encrypted. */
	PLAIN;

	public static final Choice.Ruled<Transport> CHOICE = new Choice.Ruled<>("transport", Values.of(Transport.class));

}
