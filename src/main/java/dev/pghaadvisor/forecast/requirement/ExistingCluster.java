package dev.pghaadvisor.forecast.requirement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import dev.pghaadvisor.forecast.availability.Assumptions;
import dev.pghaadvisor.forecast.availability.Availability;
import dev.pghaadvisor.forecast.availability.Circumstances;
import dev.pghaadvisor.forecast.availability.Promise;
import dev.pghaadvisor.forecast.availability.Safeguards;
import dev.pghaadvisor.forecast.outage.ClusterFacts;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.outage.OutageBound;
import dev.pghaadvisor.forecast.requirement.Requirement.Status;
import dev.pghaadvisor.forecast.survival.DataLoss;
import dev.pghaadvisor.forecast.survival.ServerLoss;
import dev.pghaadvisor.forecast.survival.Survival;
import dev.pghaadvisor.plan.Restore;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.HostFailures;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;

/**
 * A cluster that wasn't planned here. Its requirements are checked with the formulas of
 * {@link Requirements}. {@code NOT_COVERED} means that its files don't show the answer.
 *
 * @param maximumLag Patroni's maximum_lag_on_failover
 */
public record ExistingCluster(ClusterFacts facts, long maximumLag, Set<Trait> traits) {

	/** What the files show. Links store the positions, so add new traits at the end. */
	public enum Trait {

		FAILS_OVER, NO_FAILOVER, KEEPS_COMMITS, UNBOUNDED_LOSS, RESTORES, NO_RESTORE, READS, POOLER, STANDBY_CLUSTER,
		PROXIES_UNKNOWN

	}

	public List<Requirement> requirements(Answers answers) {
		List<Forecast> forecasts = Forecasts.of(this.facts);
		List<Requirement> all = new ArrayList<>(List.of(dataLoss(answers)));
		if (has(Trait.FAILS_OVER)) {
			all.add(outage(answers, forecasts));
			availability(answers, forecasts).ifPresent(all::add);
			all.add(hostFailures(answers));
		}
		else {
			// A person can act within an hour.
			boolean missed = has(Trait.NO_FAILOVER) && answers.get(Rto.CHOICE) != Rto.HOUR;
			all.add(verdict("rto", missed ? Status.MISSED : Status.NOT_COVERED,
					has(Trait.NO_FAILOVER) ? "no-failover" : "unknown"));
		}
		if (answers.is("backups", "own", "host", "witness", "s3")) {
			all.add(shown("backups", has(Trait.RESTORES), has(Trait.NO_RESTORE)));
		}
		if (answers.is("read-scaling", "now")) {
			all.add(shown("read-scaling", has(Trait.READS), !answers.is("drivers", "multi-host")));
		}
		if (answers.is("routing", "pooling") || answers.is("pooler", "transaction", "session")) {
			all.add(shown("pooler", has(Trait.POOLER), true));
		}
		if (answers.is("routing", "advanced")) {
			all.add(shown("routing", this.facts.shape().design() == Design.FULL, true));
		}
		// The wizard suggests quorum commit for new clusters, which doesn't make it a
		// need.
		String replication = answers.given().get("replication");
		if ("quorum".equals(replication) || "strict".equals(replication)) {
			Synchronous mode = this.facts.synchronous();
			all.add(shown("replication", mode.quorum() && (mode.strict() || "quorum".equals(replication)), true));
		}
		if (answers.is("reporting", "replica")) {
			all.add(shown("reporting", this.facts.shape().hasReportingReplica(), true));
		}
		if (answers.is("sites", "two", "distant", "two-and-witness", "three")) {
			all.add(shown("sites", has(Trait.STANDBY_CLUSTER) && answers.is("sites", "two", "distant"), false));
		}
		if (answers.is("monitoring", "prometheus")) {
			all.add(shown("monitoring", false, false));
		}
		return all;
	}

	public boolean has(Trait trait) {
		return this.traits.contains(trait);
	}

	private Requirement dataLoss(Answers answers) {
		if (has(Trait.KEEPS_COMMITS)) {
			return new Requirement("rpo", Status.MET, Message.of("verdict.rpo.none"));
		}
		int limit = Shortfalls.allowedLoss(answers);
		if (has(Trait.UNBOUNDED_LOSS) || limit == 0) {
			return verdict("rpo", Status.MISSED, "loses");
		}
		DataLoss loss = DataLoss.of(new Synchronous(false, 0), this.maximumLag, this.facts.patroni().corrected().ttl(),
				answers);
		return verdict("rpo", (loss.seconds() <= limit) ? Status.MET : Status.MISSED, "limit",
				Message.of("verdict.rpo.bounded", loss.wholeSeconds()), limit);
	}

	private Requirement outage(Answers answers, List<Forecast> forecasts) {
		OutageBound bound = OutageBound.withoutQueries(Forecasts.leaderFailure(forecasts), this.facts);
		int limit = Shortfalls.allowedOutage(answers);
		return verdict("rto", (bound.seconds() <= limit) ? Status.MET : Status.MISSED, "outage", bound.seconds(),
				bound.poolSeconds(), limit);
	}

	private Optional<Requirement> availability(Answers answers, List<Forecast> forecasts) {
		Circumstances cluster = Circumstances.of(this.facts.shape(), answers, safeguards(answers));
		Availability year = Availability.of(answers.get(Promise.CHOICE), cluster, forecasts,
				Assumptions.usual(cluster));
		return Optional.of(new Requirement("availability", year.fits() ? Status.MET : Status.MISSED, year.verdict()))
			.filter((verdict) -> year.hasTarget());
	}

	/** The answers stand in for what the files don't show. */
	private Safeguards safeguards(Answers answers) {
		boolean backups = has(Trait.RESTORES) || !has(Trait.NO_RESTORE) && !answers.is("backups", "none");
		Restore restore = new Restore(answers.get(DatabaseSize.CHOICE).gigabytes(), InventoryFields.USUAL_LINK_MBIT, 1);
		boolean standby = has(Trait.STANDBY_CLUSTER) && !answers.is("sites", "one");
		return new Safeguards(ServerLoss.LATEST_COMMITS, backups, restore, answers.is("monitoring", "prometheus"),
				standby ? Safeguards.Takeover.BY_HAND : Safeguards.Takeover.NONE);
	}

	private Requirement hostFailures(Answers answers) {
		String question = HostFailures.CHOICE.id();
		int most = (answers.get(HostFailures.CHOICE) == HostFailures.ONE) ? 1 : 2;
		List<Set<Role>> hosts = this.facts.shape().nodes().roles();
		for (int one = 0; one < hosts.size(); one++) {
			for (int other = one; other < ((most == 1) ? one + 1 : hosts.size()); other++) {
				if (!survives((one == other) ? List.of(hosts.get(one)) : List.of(hosts.get(one), hosts.get(other)))) {
					return verdict(question, Status.MISSED, "fatal", most);
				}
			}
		}
		if (has(Trait.PROXIES_UNKNOWN)) {
			return verdict(question, Status.NOT_COVERED, "proxies-unknown");
		}
		// Further proxy hosts can exist without being in the files.
		long proxies = count(hosts, Role.HAPROXY);
		return (proxies > 0 && proxies <= most) ? verdict(question, Status.NOT_COVERED, "proxies", proxies)
				: this.facts.shape().hasExistingEtcd() ? verdict(question, Status.NOT_COVERED, "unknown")
						: verdict(question, Status.MET, "survives", most);
	}

	private boolean survives(List<Set<Role>> failed) {
		Shape shape = this.facts.shape();
		long databases = count(failed, Role.POSTGRESQL);
		long etcd = count(failed, Role.ETCD);
		return Survival.hasLeader(shape, this.facts.synchronous(), databases, databases, etcd)
				&& (this.facts.failsafe() || etcd == 0 || shape.nodes().etcdMembers() - etcd >= shape.nodes().quorum());
	}

	private static long count(List<Set<Role>> hosts, Role role) {
		return hosts.stream().filter((roles) -> roles.contains(role)).count();
	}

	private static Requirement shown(String question, boolean present, boolean otherwiseAbsent) {
		return present ? verdict(question, Status.MET, "present") : otherwiseAbsent
				? verdict(question, Status.MISSED, "absent") : verdict(question, Status.NOT_COVERED, "unknown");
	}

	private static Requirement verdict(String question, Status status, String reason, Object... arguments) {
		return new Requirement(question, status, Message.of("existing." + reason, arguments));
	}

}
