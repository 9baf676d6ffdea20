package dev.pghaadvisor.plan.shape;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.text.Message;

/** The entry point for clients. */
public enum ClientAccess implements Named {

	KEEPALIVED, CLOUD_LB, EXTERNAL_LB, MULTI_HOST,

	/** Only for one server. */
	DIRECT;

	public static final Choice.Ruled<ClientAccess> CHOICE = new Choice.Ruled<>("entry", Values.of(ClientAccess.class));

	public Message title() {
		return Message.of("entry-point." + id());
	}

	/**
	 * Returns whether the hosts are probed by a load balancer that is not part of the
	 * bundle.
	 */
	public boolean balanced() {
		return this == CLOUD_LB || this == EXTERNAL_LB;
	}

}
