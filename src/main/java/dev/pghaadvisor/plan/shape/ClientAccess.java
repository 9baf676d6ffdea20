package dev.pghaadvisor.plan.shape;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** The entry point for clients. */
public enum ClientAccess implements Named {

	KEEPALIVED("keepalived", "a virtual IP"), CLOUD_LB("cloud-lb", "the cloud's load balancer"),
	EXTERNAL_LB("external-lb", "a load balancer that you provide"),
	MULTI_HOST("multi-host", "drivers that know every host");

	/** Rules choose it. */
	public static final Choice.Ruled<ClientAccess> CHOICE = new Choice.Ruled<>("entry", Values.of(ClientAccess.class));

	private final String id;

	private final String title;

	ClientAccess(String id, String title) {
		this.id = id;
		this.title = title;
	}

	/** Display name. */
	public String title() {
		return this.title;
	}

	/** Whether a load balancer that is not part of the bundle probes the hosts. */
	public boolean balanced() {
		return this == CLOUD_LB || this == EXTERNAL_LB;
	}

	@Override
	public String id() {
		return this.id;
	}

}
