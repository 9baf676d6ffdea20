package dev.pghaadvisor.plan.network;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** How the programs of a cluster, and its applications, speak over the network. */
public enum Transport implements Named {

	/** Encrypted, and each side knows who the other one is. */
	TLS("tls"),

	/** As it is typed. */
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
