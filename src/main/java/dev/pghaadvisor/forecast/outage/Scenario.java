package dev.pghaadvisor.forecast.outage;

import java.util.Locale;

import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;

/** A failure or a planned operation. The lab tests the same scenarios. */
public enum Scenario implements Named {

	POSTGRES_CRASH, LEADER_POWEROFF, LEADER_NETSPLIT, LEADER_PEERCUT, LEADER_FREEZE, LEADER_VMPAUSE, PATRONI_KILL,
	SWITCHOVER, REPLICA_POWEROFF, ETCD_MEMBER_KILL, ETCD_QUORUM_LOSS, KEEPALIVED_KILL, HAPROXY_KILL, LB_POWEROFF,
	DISK_FULL, RESTART_ALL, ETCD_LEADER_PAUSE, SLOW_READER, REPLICA_REBUILD, BOTH_LOST, FAILOVER_AGAIN, LEADER_LOSSY,
	ALL_DARK, WITNESS_POWEROFF, SITE_CUT;

	/** The name used in the evidence files and in JSON. */
	@Override
	public String id() {
		return name().toLowerCase(Locale.ROOT);
	}

	/** Returns whether this scenario applies to the given shape. */
	public boolean concerns(Shape shape) {
		if (shape.single()) {
			return SingleServer.SCENARIOS.contains(this);
		}
		return switch (this) {
			case HAPROXY_KILL, LB_POWEROFF -> shape.design() == Design.FULL;
			case KEEPALIVED_KILL -> shape.entry() == ClientAccess.KEEPALIVED;
			case WITNESS_POWEROFF -> shape.nodes().hasWitness();
			case SITE_CUT -> shape.placement() == Placement.THREE_SITES;
			case POSTGRES_CRASH, LEADER_POWEROFF, LEADER_NETSPLIT, LEADER_PEERCUT, LEADER_FREEZE, LEADER_VMPAUSE,
					PATRONI_KILL, SWITCHOVER, REPLICA_POWEROFF, ETCD_MEMBER_KILL, ETCD_QUORUM_LOSS, DISK_FULL,
					RESTART_ALL, ETCD_LEADER_PAUSE, SLOW_READER, REPLICA_REBUILD, BOTH_LOST, FAILOVER_AGAIN,
					LEADER_LOSSY, ALL_DARK ->
				true;
		};
	}

	public Message title() {
		return Message.of("scenario." + id());
	}

}
