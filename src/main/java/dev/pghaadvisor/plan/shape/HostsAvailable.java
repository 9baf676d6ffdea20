package dev.pghaadvisor.plan.shape;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** Number of available hosts. A plan might not use every host. */
public enum HostsAvailable implements Named {

	ONE("one", 1),

	/**
	 * A server and its standby, unless an existing etcd takes the place of the witness.
	 */
	TWO("two", 3),

	/** Two database hosts and a small third host. */
	TWO_AND_WITNESS("two-and-witness", 3),

	THREE("three", 3), FIVE("five", 5), EIGHT("eight-or-more", 10);

	public static final Choice.Asked<HostsAvailable> CHOICE = new Choice.Asked<>("hosts",
			Values.of(HostsAvailable.class));

	private final String id;

	private final int most;

	HostsAvailable(String id, int most) {
		this.id = id;
		this.most = most;
	}

	@Override
	public String id() {
		return this.id;
	}

	/**
	 * Returns whether a footprint can be deployed on the available hosts. With three or
	 * more regular hosts, a witness is offered only for the simple design.
	 */
	public boolean allow(Footprint footprint) {
		return footprint.hosts() <= this.most && switch (this) {
			case ONE -> true;
			case TWO, TWO_AND_WITNESS -> footprint.nodes().hasWitness();
			case THREE, FIVE, EIGHT -> footprint != Footprint.FULL_2W;
		};
	}

	/** The largest number of hosts that a cluster can use. */
	public int most() {
		return this.most;
	}

	/** The smallest answer that allows this many database hosts in one cluster. */
	public static HostsAvailable holding(int databases) {
		return switch (databases) {
			case 1 -> ONE;
			case 2 -> TWO_AND_WITNESS;
			case 3 -> THREE;
			default -> FIVE;
		};
	}

}
