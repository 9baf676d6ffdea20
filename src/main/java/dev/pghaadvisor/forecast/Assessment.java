package dev.pghaadvisor.forecast;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;

import dev.pghaadvisor.forecast.availability.Assumptions;
import dev.pghaadvisor.forecast.availability.Availability;
import dev.pghaadvisor.forecast.availability.Circumstances;
import dev.pghaadvisor.forecast.availability.Event;
import dev.pghaadvisor.forecast.availability.FailureDomains;
import dev.pghaadvisor.forecast.availability.Promise;
import dev.pghaadvisor.forecast.availability.RepairTime;
import dev.pghaadvisor.forecast.availability.Safeguards;
import dev.pghaadvisor.forecast.availability.Team;
import dev.pghaadvisor.forecast.availability.TypedAssumptions;
import dev.pghaadvisor.forecast.client.ReplicaReads;
import dev.pghaadvisor.forecast.client.WaitingQuery;
import dev.pghaadvisor.forecast.outage.ClusterFacts;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.outage.OutageBound;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.forecast.outage.SingleServer;
import dev.pghaadvisor.forecast.survival.DataLoss;
import dev.pghaadvisor.forecast.survival.ServerLoss;
import dev.pghaadvisor.forecast.survival.Survival;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;

import org.springframework.util.function.SingletonSupplier;

/**
 * What a cluster does when something fails. Verdicts, warnings and reports take every
 * such fact from here, so they can't disagree. Facts are calculated on first use, because
 * a search reads few of them.
 */
public final class Assessment {

	private final ClusterPlan plan;

	private final ClusterFacts facts;

	private final TypedAssumptions typed;

	private final Supplier<List<Forecast>> deciding;

	private final Supplier<OutageBound> outage;

	private final Supplier<Availability> availability;

	private final Supplier<Survival> survival;

	private Assessment(ClusterPlan plan, ClusterFacts facts, TypedAssumptions typed) {
		this.plan = plan;
		this.facts = facts;
		this.typed = typed;
		this.deciding = SingletonSupplier.of(() -> Forecasts.deciding(facts));
		this.outage = SingletonSupplier.of(() -> OutageBound.of(plan, this.deciding.get()));
		this.availability = SingletonSupplier.of(() -> availability(circumstances()));
		this.survival = SingletonSupplier.of(() -> Survival.of(plan, facts.shape(), facts.synchronous()));
	}

	/** Assesses a plan with the default assumptions. */
	public static Assessment of(ClusterPlan plan) {
		return new Assessment(plan, ClusterFacts.of(plan), TypedAssumptions.NONE);
	}

	public Assessment assuming(TypedAssumptions others) {
		return others.equals(this.typed) ? this : new Assessment(this.plan, this.facts, others);
	}

	/**
	 * The same request in another size or design, with the user's own settings and
	 * assumptions.
	 */
	public Assessment on(ClusterFacts others) {
		return new Assessment(this.plan, others, this.typed);
	}

	/**
	 * The request's plan. For another size or design, only {@link #shape} has the layout.
	 */
	public ClusterPlan plan() {
		return this.plan;
	}

	public ClusterFacts facts() {
		return this.facts;
	}

	public Shape shape() {
		return this.facts.shape();
	}

	public TypedAssumptions typed() {
		return this.typed;
	}

	/** The write outage after the leader's host fails. */
	public OutageBound outage() {
		return this.outage.get();
	}

	/**
	 * The longest write outage that any client sees in one of this cluster's failures, in
	 * seconds. It is empty if a query on a replica can delay the promotion without limit.
	 */
	public OptionalDouble bound(Forecast forecast) {
		double reconnected = Math.ceil(forecast.worst());
		return switch (forecast.scenario()) {
			case LEADER_POWEROFF, LEADER_NETSPLIT, LEADER_PEERCUT, LEADER_FREEZE, LEADER_VMPAUSE, FAILOVER_AGAIN,
					SITE_CUT, SWITCHOVER ->
				(outage().querySeconds() < 0) ? OptionalDouble.empty()
						: OptionalDouble.of(reconnected + outage().seconds() - outage().failover());
			case POSTGRES_CRASH -> OptionalDouble.of(reconnected + outage().poolSeconds());
			case REPLICA_POWEROFF -> OptionalDouble.of(Math.max(forecast.worst(), boundIfHaproxyFailsToo()));
			// Writers get no error, so their pools don't back off.
			case REPLICA_REBUILD, ETCD_MEMBER_KILL, ETCD_QUORUM_LOSS, ETCD_LEADER_PAUSE, WITNESS_POWEROFF,
					SLOW_READER ->
				OptionalDouble.of(forecast.worst());
			default -> OptionalDouble
				.of(forecast.onlyPauses() ? forecast.worst() : reconnected + Math.ceil(Forecasts.POOL_BACK_OFF));
		};
	}

	/** The clients of an HAProxy on a database host lose their connections with it. */
	private double boundIfHaproxyFailsToo() {
		if (!Scenario.LB_POWEROFF.concerns(shape()) || !shape().entryOnDatabaseHosts()) {
			return 0;
		}
		return bound(Forecasts.of(this.facts, Scenario.LB_POWEROFF)).orElse(0);
	}

	/** The data that a failover can lose. */
	public DataLoss loss() {
		return DataLoss.of(this.plan);
	}

	/** The data that is lost with a server that has no replicas. */
	public ServerLoss serverLoss() {
		return ServerLoss.of(this.plan);
	}

	/** The data that is lost if only the backups are left. */
	public ServerLoss totalLoss() {
		return ServerLoss.alone(this.plan);
	}

	/** The write outage in every failure that can happen to this cluster. */
	public List<Forecast> forecasts() {
		return Forecasts.of(this.plan, this.facts);
	}

	public Availability availability() {
		return this.availability.get();
	}

	private Availability availability(Circumstances cluster) {
		return Availability.of(answers().get(Promise.CHOICE), cluster, this.deciding.get(), assumptions(cluster));
	}

	/**
	 * The time that the availability estimate assumes for an event that needs a person.
	 */
	public RepairTime repair(Event event) {
		return new RepairTime(assumptions(circumstances()).minutes(event),
				assumptions(circumstances().with(Team.DBA_ON_CALL)).minutes(event));
	}

	/** How often the availability estimate assumes an event in a year. */
	public double perYear(Event event) {
		return assumptions(circumstances()).perYear(event);
	}

	/** The minutes that the availability estimate assumes for a lone server's restart. */
	public int rebootMinutes() {
		return SingleServer.REBOOT_MINUTES;
	}

	/** The assumptions that apply unless the user types others. */
	public Assumptions usualAssumptions() {
		return Assumptions.usual(circumstances());
	}

	private Assumptions assumptions(Circumstances cluster) {
		return this.typed.over(Assumptions.usual(cluster));
	}

	private Circumstances circumstances() {
		return Circumstances.of(shape(), answers(), Safeguards.of(this.plan, survival()));
	}

	/**
	 * Empty if the user knows whether the hosts share hardware, spreads them over sites,
	 * or has typed assumptions.
	 */
	public Optional<Availability> onSharedHardware() {
		return (answers().get(FailureDomains.CHOICE) == FailureDomains.UNKNOWN && !survival().spansSites()
				&& this.typed.equals(TypedAssumptions.NONE))
						? Optional.of(availability(circumstances().with(FailureDomains.SHARED))) : Optional.empty();
	}

	public Survival survival() {
		return this.survival.get();
	}

	public ReplicaReads reads() {
		return ReplicaReads.of(this.plan, shape());
	}

	public WaitingQuery waitingQuery() {
		return WaitingQuery.of(shape());
	}

	private Answers answers() {
		return this.plan.advice().answers();
	}

}
