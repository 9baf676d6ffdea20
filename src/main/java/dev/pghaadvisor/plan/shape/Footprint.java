package dev.pghaadvisor.plan.shape;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.rules.Design;

/** The presets that the rules choose from. */
public enum Footprint implements Named {

	/** One server, which is a cluster with one member and can't fail over. */
	SIMPLE_1(Topology.of(1, Role.POSTGRESQL, Role.ETCD)),

	/** Two database hosts that run everything, and a witness. */
	SIMPLE_2W(Topology.of(2, Role.POSTGRESQL, Role.ETCD).plus(1, Role.ETCD)),

	/** Three database hosts that run everything. */
	SIMPLE_3(Topology.of(3, Role.POSTGRESQL, Role.ETCD)),

	/** etcd on three dedicated hosts. */
	SIMPLE_6(Topology.of(3, Role.POSTGRESQL).plus(3, Role.ETCD)),

	/** Four database hosts and a witness, for a total of five etcd members. */
	SIMPLE_4W(Topology.of(4, Role.POSTGRESQL, Role.ETCD).plus(1, Role.ETCD)),

	/** Two database hosts with HAProxy on each, and a witness. */
	FULL_2W(Topology.of(2, Role.POSTGRESQL, Role.ETCD, Role.HAPROXY).plus(1, Role.ETCD)),

	/** Three database hosts that also run etcd and HAProxy. */
	FULL_3(Topology.of(3, Role.POSTGRESQL, Role.ETCD, Role.HAPROXY)),

	/** HAProxy on two dedicated hosts. */
	FULL_5(Topology.of(3, Role.POSTGRESQL, Role.ETCD).plus(2, Role.HAPROXY)),

	/** HAProxy on two dedicated hosts, and etcd on three. */
	FULL_8(Topology.of(3, Role.POSTGRESQL).plus(3, Role.ETCD).plus(2, Role.HAPROXY)),

	/** Four database hosts with HAProxy on each, and a witness. */
	FULL_4W(Topology.of(4, Role.POSTGRESQL, Role.ETCD, Role.HAPROXY).plus(1, Role.ETCD));

	public static final Choice.Ruled<Footprint> CHOICE = new Choice.Ruled<>("footprint", Values.of(Footprint.class));

	private final Topology nodes;

	Footprint(Topology nodes) {
		this.nodes = nodes;
	}

	public Topology nodes() {
		return this.nodes;
	}

	public Design design() {
		return this.nodes.design();
	}

	/** Total number of hosts. */
	public int hosts() {
		return this.nodes.hosts();
	}

}
