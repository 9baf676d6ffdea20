package dev.pghaadvisor.plan;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.settings.ReadScaling;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.settings.Watchdog;
import dev.pghaadvisor.plan.settings.WriteLoad;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.HostFailures;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Standby;
import dev.pghaadvisor.plan.shape.StandbySize;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Values;

/**
 * Questions and settings that every plan reads. Each part can add more questions and
 * settings.
 */
public final class PlanChoices {

	/** Number of database hosts in {@link Shape#slots()}, for display only. */
	public static final Choice.Ruled<Integer> DATABASE_HOSTS = new Choice.Ruled<>("database-hosts",
			Values.numbers(1, Topology.MOST_DATABASES));

	/**
	 * The number of database host failures that the cluster tolerates, up to two. The
	 * value is only used for display.
	 */
	public static final Choice.Ruled<Integer> DATABASE_HOST_LOSSES = new Choice.Ruled<>("database-host-losses",
			Values.numbers(0, 2));

	/**
	 * Whether etcd needs its own disk on the database hosts. Only the order list reads
	 * it.
	 */
	public static final Choice.Ruled<Boolean> OWN_ETCD_DISK = new Choice.Ruled<>("etcd-disk",
			Values.of(Map.of("own", true, "shared", false)));

	/** All choices, with the questions first. */
	public static final List<Choice<?>> ALL = List.of(WriteLoad.CHOICE, HostFailures.CHOICE, ReadScaling.CHOICE,
			HostsAvailable.CHOICE, Footprint.CHOICE, ClientAccess.CHOICE, Balancer.CHOICE, Platform.CHOICE,
			Platform.VERSION, Platform.SOURCE, Placement.CHOICE, Transport.CHOICE, PatroniTimers.TTL,
			PatroniTimers.LOOP_WAIT, PatroniTimers.RETRY_TIMEOUT, PatroniTimers.PRIMARY_START_TIMEOUT, Synchronous.MODE,
			Synchronous.NODE_COUNT, ClusterPlan.MAXIMUM_LAG_ON_FAILOVER, PostgresSettings.REPLICATION_TIMEOUT,
			DATABASE_HOSTS, DATABASE_HOST_LOSSES, Watchdog.CHOICE, AddOns.POOLER, AddOns.BACKUPS, AddOns.MONITORING,
			Synchronous.STRICT, Synchronous.QUORUM, PostgresSettings.PRELOAD, Standby.CHOICE, StandbySize.CHOICE,
			OWN_ETCD_DISK);

	private PlanChoices() {
	}

}
