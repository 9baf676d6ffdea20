package dev.pghaadvisor.forecast;

import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.rules.Design;

/** A failure or a planned operation. The lab tests the same scenarios. */
public enum Scenario implements Named {

	POSTGRES_CRASH("postgres_crash", "PostgreSQL crashes on the leader"),
	LEADER_POWEROFF("leader_poweroff", "The leader's host loses power"),
	LEADER_NETSPLIT("leader_netsplit", "The leader's host loses its network"),
	LEADER_PEERCUT("leader_peercut", "The leader is cut off from the cluster, not from clients"),
	LEADER_FREEZE("leader_freeze", "The leader's processes hang"),
	LEADER_VMPAUSE("leader_vmpause", "The leader's virtual machine is paused and resumed"),
	PATRONI_KILL("patroni_kill", "Patroni is killed on the leader"), SWITCHOVER("switchover", "A planned switchover"),
	REPLICA_POWEROFF("replica_poweroff", "A replica's host loses power"),
	ETCD_MEMBER_KILL("etcd_member_kill", "One etcd member is killed"),
	ETCD_QUORUM_LOSS("etcd_quorum_loss", "etcd loses its majority, but all database hosts are up"),
	KEEPALIVED_KILL("keepalived_kill", "Keepalived is killed on the host with the VIP"),
	HAPROXY_KILL("haproxy_kill", "The active HAProxy is killed"),
	LB_POWEROFF("lb_poweroff", "The active HAProxy's host loses power"),
	DISK_FULL("disk_full", "The leader's disk is full"), RESTART_ALL("restart_all", "All hosts restart within seconds"),
	ETCD_LEADER_PAUSE("etcd_leader_pause", "The etcd leader's host freezes for seconds"),
	SLOW_READER("slow_reader", "One client reads slowly, another disappears"),
	REPLICA_REBUILD("replica_rebuild", "A replica is rebuilt over a slow link"),
	BOTH_LOST("both_lost", "The leader and its successor fail together"),
	FAILOVER_AGAIN("failover_again", "The new leader fails after the first host is back"),
	LEADER_LOSSY("leader_lossy", "The leader's host loses 30% of its packets for a minute"),
	ALL_DARK("all_dark", "Power fails everywhere during a failover"),
	WITNESS_POWEROFF("witness_poweroff", "The witness loses power"),
	SITE_CUT("site_cut", "The leader's whole site is cut off");

	private final String id;

	private final String title;

	Scenario(String id, String title) {
		this.id = id;
		this.title = title;
	}

	/** The name in the evidence files and in JSON. */
	@Override
	public String id() {
		return this.id;
	}

	/** Whether this scenario applies to that shape. */
	public boolean concerns(Shape shape) {
		return switch (this) {
			case HAPROXY_KILL, LB_POWEROFF -> shape.design() == Design.FULL;
			case KEEPALIVED_KILL -> shape.entry() == ClientAccess.KEEPALIVED;
			case WITNESS_POWEROFF -> shape.footprint().hasWitness();
			case SITE_CUT -> shape.placement() == Placement.THREE_SITES;
			case POSTGRES_CRASH, LEADER_POWEROFF, LEADER_NETSPLIT, LEADER_PEERCUT, LEADER_FREEZE, LEADER_VMPAUSE,
					PATRONI_KILL, SWITCHOVER, REPLICA_POWEROFF, ETCD_MEMBER_KILL, ETCD_QUORUM_LOSS, DISK_FULL,
					RESTART_ALL, ETCD_LEADER_PAUSE, SLOW_READER, REPLICA_REBUILD, BOTH_LOST, FAILOVER_AGAIN,
					LEADER_LOSSY, ALL_DARK ->
				true;
		};
	}

	/** Display name. */
	public String title() {
		return this.title;
	}

}
