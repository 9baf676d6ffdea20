package dev.pghaadvisor.plan.shape;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** The entry point for clients. */
public enum ClientAccess implements Named {

	KEEPALIVED("a virtual IP"), CLOUD_LB("the cloud's load balancer"), EXTERNAL_LB("a load balancer that you provide"),
	MULTI_HOST("multi-host drivers"),

	/** Only for one server. */
	DIRECT("the server's address");

	public static final Choice.Ruled<ClientAccess> CHOICE = new Choice.Ruled<>("entry", Values.of(ClientAccess.class));

	private final String title;

	ClientAccess(String title) {
		this.title = title;
	}

	public String title() {
		return this.title;
	}

	/**
	 * Returns whether the hosts are probed by a load balancer that is not part of the
	 * bundle.
	 */
	public boolean balanced() {
		return this == CLOUD_LB || this == EXTERNAL_LB;
	}

}
