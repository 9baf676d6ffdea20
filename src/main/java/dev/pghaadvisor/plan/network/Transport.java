package dev.pghaadvisor.plan.network;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** Encryption of the cluster's network traffic. */
public enum Transport implements Named {

	/** Encrypted and authenticated. */
	TLS("tls"),

	/** Unencrypted. */
	PLAIN("plain");

	/** Rules choose it. */
	public static final Choice.Ruled<Transport> CHOICE = new Choice.Ruled<>("transport", Values.of(Transport.class));

	private final String id;

	Transport(String id) {
		this.id = id;
	}

	@Override
	public String id() {
		return this.id;
	}

}
