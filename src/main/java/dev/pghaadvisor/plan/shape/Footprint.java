package dev.pghaadvisor.plan.shape;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.rules.Design;

/** The assignment of roles to hosts. */
public enum Footprint implements Named {

	/** Two database hosts that run everything, and a witness. */
	SIMPLE_2W(Design.SIMPLE, 2, 1, 0),

	/** Three database hosts that run everything. */
	SIMPLE_3(Design.SIMPLE, 3, 0, 0),

	/** etcd on three dedicated hosts. */
	SIMPLE_6(Design.SIMPLE, 3, 3, 0),

	/** Four database hosts and a witness, for a total of five etcd members. */
	SIMPLE_4W(Design.SIMPLE, 4, 1, 0),

	/** Two database hosts with HAProxy on each, and a witness. */
	FULL_2W(Design.FULL, 2, 1, 0),

	/** Three database hosts that also run etcd and HAProxy. */
	FULL_3(Design.FULL, 3, 0, 0),

	/** HAProxy on two dedicated hosts. */
	FULL_5(Design.FULL, 3, 0, 2),

	/** HAProxy on two dedicated hosts, and etcd on three. */
	FULL_8(Design.FULL, 3, 3, 2),

	/** Four database hosts with HAProxy on each, and a witness. */
	FULL_4W(Design.FULL, 4, 1, 0);

	public static final Choice.Ruled<Footprint> CHOICE = new Choice.Ruled<>("footprint", Values.of(Footprint.class));

	private final Design design;

	private final int databases;

	private final int etcdHosts;

	private final int routers;

	Footprint(Design design, int databases, int etcdHosts, int routers) {
		this.design = design;
		this.databases = databases;
		this.etcdHosts = etcdHosts;
		this.routers = routers;
	}

	public Design design() {
		return this.design;
	}

	/** Number of database hosts. */
	public int databases() {
		return this.databases;
	}

	/** Number of dedicated etcd hosts. */
	public int etcdHosts() {
		return this.etcdHosts;
	}

	/** Number of dedicated HAProxy hosts. */
	public int routers() {
		return this.routers;
	}

	/** Total number of hosts. */
	public int hosts() {
		return this.databases + this.etcdHosts + this.routers;
	}

	/**
	 * Returns whether the footprint includes a witness to give etcd an odd number of
	 * members.
	 */
	public boolean hasWitness() {
		return this.etcdHosts == 1;
	}

	/** Returns whether etcd runs on the database hosts. */
	public boolean etcdOnDatabaseHosts() {
		return this.etcdHosts < 3;
	}

	/** Returns whether etcd keeps its majority when two database hosts fail. */
	public boolean survivesTwo() {
		return !etcdOnDatabaseHosts() || this.databases > 3;
	}

	/**
	 * Maximum number of database hosts or etcd members per site when the cluster spans
	 * three sites.
	 */
	public int perSite() {
		return (this.databases > 3) ? 2 : 1;
	}

}
