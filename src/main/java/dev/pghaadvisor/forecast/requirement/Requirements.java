package dev.pghaadvisor.forecast.requirement;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.availability.Availability;
import dev.pghaadvisor.forecast.availability.Event;
import dev.pghaadvisor.forecast.availability.FailureDomains;
import dev.pghaadvisor.forecast.availability.RepairTime;
import dev.pghaadvisor.forecast.availability.Team;
import dev.pghaadvisor.forecast.client.ReplicaReads;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.outage.OutageBound;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.forecast.outage.SingleServer;
import dev.pghaadvisor.forecast.requirement.Requirement.Status;
import dev.pghaadvisor.forecast.survival.DataLoss;
import dev.pghaadvisor.forecast.survival.Survival;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.Reads;
import dev.pghaadvisor.plan.Restore;
import dev.pghaadvisor.plan.settings.ImportMethod;
import dev.pghaadvisor.plan.settings.ReadScaling;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.HostFailures;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Standby;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.text.Message;

/**
 * Checks the answers against the final plan. Pages, reports, guides and the API take
 * their verdicts from here. An answer that asks for nothing gets no verdict.
 */
public final class Requirements {

	private final ClusterPlan plan;

	private final Answers answers;

	private final Shape shape;

	private final Assessment cluster;

	private final List<Verdict> verdicts = new ArrayList<>();

	private Requirements(Assessment cluster) {
		this.cluster = cluster;
		this.plan = cluster.plan();
		this.answers = this.plan.advice().answers();
		this.shape = this.plan.shape();
		if (!this.shape.equals(cluster.shape())) {
			throw new IllegalArgumentException("Another layout needs its own plan to be judged");
		}
	}

	/** A search reads many statuses and no reason. */
	private record Verdict(String question, Status status, Supplier<Message> reason) {
	}

	/** The verdicts, without the defaults that the other answers rule out. */
	public static List<Requirement> of(ClusterPlan plan) {
		return of(Assessment.of(plan)).stream().filter(Requirement::scored).toList();
	}

	public static List<Requirement> of(Assessment cluster) {
		Answers answers = cluster.plan().advice().answers();
		// A lab has promised nothing, so only its own answers can be missed.
		boolean lab = answers.is("criticality", "lab");
		return judge(cluster).filter((one) -> !lab || one.status() == Status.MET || answers.isAsked(one.question()))
			.map((one) -> answers.isAsked(one.question())
					? new Requirement(one.question(), one.status(), one.reason().get())
					: new Requirement(one.question(), (one.status() == Status.MET) ? Status.MET : Status.CONSEQUENCE,
							withoutLimit(one.reason().get())))
			.toList();
	}

	/** A sentence that quotes the user's limit has a twin for users who set none. */
	private static Message withoutLimit(Message reason) {
		String twin = reason.key() + ".unasked";
		return Message.find(twin).isPresent() ? Message.of(twin, reason.arguments().toArray()) : reason;
	}

	/** Each status by its question, without the reasons. Defaults count as asked for. */
	public static Map<String, Status> statuses(Assessment cluster) {
		return judge(cluster).collect(Collectors.toMap(Verdict::question, Verdict::status));
	}

	/**
	 * Returns false if no other size or mode could meet an unmet requirement, so that a
	 * search can stop early.
	 */
	public static boolean isWithinReach(String question, Assessment cluster) {
		ClusterPlan plan = cluster.plan();
		return switch (question) {
			// Every failover outlasts the ttl, the leader race of 2 s and the pools'
			// wait.
			case "rto" ->
				plan.patroni().ttl() + 2 + Forecasts.POOL_BACK_OFF < Shortfalls.allowedOutage(plan.advice().answers());
			case "rpo" -> !Shortfalls.keepsLossLimit(cluster);
			case "availability" -> cluster.outage().unbounded();
			case "sites" -> cluster.survival().spansSites() || cluster.shape().single();
			case "drivers" -> cluster.shape().entry() == ClientAccess.MULTI_HOST || cluster.shape().single();
			case "hosts", "host-failures", "reporting", "layers" -> true;
			default -> cluster.shape().single();
		};
	}

	private static Stream<Verdict> judge(Assessment cluster) {
		Requirements all = new Requirements(cluster);
		all.dataLoss();
		all.outage();
		all.availability();
		all.hostFailures();
		all.sites();
		all.reads();
		all.routing();
		all.connections();
		all.addOns();
		all.layers();
		all.hostLimit();
		return all.verdicts.stream();
	}

	private void dataLoss() {
		if (Shortfalls.missesRpo(this.cluster)) {
			boolean siteLoses = OtherSite.of(this.plan).isPresent() && this.plan.unsafeSettings().isEmpty()
					&& !this.shape.single() && this.answers.get(Rpo.CHOICE) == Rpo.ZERO;
			this.verdicts.add(new Verdict("rpo", Status.MISSED, () -> siteLoses
					? Message.of("verdict.rpo.site-and-hosts") : Shortfalls.rpo(this.cluster).orElseThrow().message()));
			return;
		}
		if (this.shape.single()) {
			switch (this.cluster.serverLoss()) {
				case LATEST_COMMITS -> add("rpo", Status.MET, "standby");
				case UNARCHIVED_WAL -> add("rpo", Status.MET, "archive", Restore.ARCHIVE_TIMEOUT);
				default -> add("rpo", Status.NOT_COVERED, "own-backups");
			}
			return;
		}
		DataLoss loss = this.cluster.loss();
		if (OtherSite.of(this.plan).isPresent() && this.answers.get(Rpo.CHOICE) == Rpo.ZERO) {
			add("rpo", Status.MISSED, "site");
		}
		else if (loss.possible()) {
			metInSite("rpo", loss.rare() ? "rare" : "bounded", loss.wholeSeconds());
		}
		else {
			metInSite("rpo", (this.plan.synchronous().nodeCount() > 1) ? "two-replicas" : "none");
		}
	}

	private void outage() {
		if (Shortfalls.missesRto(this.cluster)) {
			missed("rto", () -> Shortfalls.rto(this.cluster));
			return;
		}
		OutageBound bound = this.cluster.outage();
		if (canPromote()) {
			promotion();
		}
		else if (bound.unbounded()) {
			add("rto", Status.NOT_COVERED, "manual");
		}
		else {
			metInSite("rto", this.plan.synchronous().strict() ? "current-replicas" : "within-lag", bound.seconds(),
					this.plan.maximumLagOnFailover() >> 20);
		}
	}

	/** The table of failures shows the same time for the loss of the first server. */
	private void promotion() {
		RepairTime time = this.cluster.repair(Event.TWO_HOSTS);
		if (time.minutes() * 60 <= Shortfalls.allowedOutage(this.answers)) {
			add("rto", Status.MET, "promotion", SingleServer.PROMOTION_MINUTES);
		}
		else if (this.answers.is("criticality", "lab") && !this.answers.isAsked("rto")) {
			// Our default limit is no reason for a lab to get a third machine.
			return;
		}
		else if (this.answers.get(FailureDomains.CHOICE) == FailureDomains.SHARED) {
			add("rto", Status.NOT_COVERED, "shared-hardware");
		}
		else {
			add("rto", Status.NOT_COVERED, time.waitsForStaff() ? "office-hours" : "manual",
					SingleServer.PROMOTION_MINUTES);
		}
	}

	private boolean canPromote() {
		return this.plan.hasStandbyServer() && this.answers.get(Team.CHOICE) != Team.NONE;
	}

	private void availability() {
		Availability year = this.cluster.availability();
		// Our default target is no reason for a lab to get backups or a third machine.
		boolean optional = this.answers.is("criticality", "lab") && !this.answers.isAsked("availability");
		if (year.hasTarget() && (year.fits() || !optional)) {
			this.verdicts.add(new Verdict("availability", year.fits() ? Status.MET : Status.MISSED, year::verdict));
		}
	}

	private void hostFailures() {
		String question = HostFailures.CHOICE.id();
		// An hour doesn't ask for automatic failover.
		if (this.answers.is("rto", "hour") && this.answers.is(question, "one")
				&& this.cluster.outage().lost().unbounded()) {
			add(question, canPromote() ? Status.MET : Status.NOT_COVERED,
					this.plan.hasStandbyServer() ? "standby" : "repair");
			return;
		}
		Survival survival = this.cluster.survival();
		if (this.shape.single()) {
			add(question, Status.MISSED, this.plan.hasStandbyServer() ? "standby" : "repair");
		}
		else if (!survival.fatalHosts().isEmpty()) {
			add(question, Status.MISSED, "fatal-hosts", Survival.names(survival.fatalHosts()));
		}
		else if (this.answers.get(HostFailures.CHOICE) == HostFailures.ONE) {
			add(question, Status.MET, "any-one");
		}
		else if (survival.fatalPairs().isEmpty()) {
			add(question, Status.MET, "any-two", Survival.names(survival.hosts()));
		}
		else {
			add(question, Status.MISSED, "fatal-pairs", Survival.namesOfPairs(survival.fatalPairs()));
		}
	}

	private void sites() {
		if (!this.answers.is("sites", "two", "distant", "two-and-witness", "three")) {
			return;
		}
		if (this.cluster.survival().spansSites()) {
			List<String> fatal = this.cluster.survival().fatalSites();
			if (fatal.isEmpty()) {
				add("sites", this.shape.hasExistingEtcd() ? Status.NOT_COVERED : Status.MET,
						this.shape.hasExistingEtcd() ? "your-etcd" : "any-one");
			}
			else {
				add("sites", Status.MISSED, "fatal", String.join(", ", fatal));
			}
		}
		else if (OtherSite.of(this.plan).isPresent()) {
			add("sites", this.answers.is("sites", "two", "distant") ? Status.MET : Status.MISSED,
					OtherSite.of(this.plan).orElseThrow().shape().single() ? "copy-on-server" : "copy-on-cluster");
		}
		else {
			add("sites", Status.MISSED, "one");
		}
	}

	private void reads() {
		if (this.answers.get(ReadScaling.CHOICE) != ReadScaling.NONE) {
			String question = ReadScaling.CHOICE.id();
			ReplicaReads reads = this.cluster.reads();
			if (reads != ReplicaReads.LEADER) {
				add(question, Status.MET, (this.shape.design() == Design.FULL) ? "haproxy"
						: (reads == ReplicaReads.BALANCER) ? "by-balancer" : reads.id());
			}
			else if (this.plan.hasStandbyServer()) {
				add(question, Status.MET, "standby");
			}
			else {
				add(question, this.answers.is(question, "planned") ? Status.NOT_COVERED : Status.MISSED, "leader-only");
			}
			int oldest = Reads.of(this.plan).oldest();
			Reads.ownDelay(this.plan)
				.filter((delay) -> delay < 0 || delay >= oldest)
				.ifPresent((delay) -> add("read-age", Status.MISSED, "own-delay", oldest));
		}
		if (this.answers.is("reporting", "replica")) {
			boolean has = this.shape.hasReportingReplica();
			add("reporting", has ? Status.MET : Status.MISSED, has ? "included" : "lacking");
		}
	}

	private void routing() {
		if (this.answers.is("routing", "advanced")) {
			boolean proxy = this.shape.design() == Design.FULL;
			add("routing", proxy ? Status.MET : Status.MISSED, proxy ? "by-port" : "no-proxy");
		}
		if (this.answers.is("routing", "pooling") || this.answers.is("pooler", "transaction", "session")) {
			boolean pooled = this.shape.addOns().pooled();
			this.verdicts.add(new Verdict(this.answers.is("routing", "pooling") ? "routing" : "pooler",
					pooled ? Status.MET : Status.NOT_COVERED,
					() -> Message.of(pooled ? "verdict.pooler.included" : "verdict.pooler.lacking")));
		}
	}

	private void connections() {
		if (this.answers.is("drivers", "single-host", "unknown")) {
			if (this.shape.entry() == ClientAccess.MULTI_HOST) {
				add("drivers", Status.NOT_COVERED, "every-address");
			}
			else if (OtherSite.of(this.plan).isPresent() && this.answers.is("drivers", "single-host")) {
				add("drivers", Status.NOT_COVERED, "other-address");
			}
			else if (this.shape.entry() == ClientAccess.CLOUD_LB && this.answers.is("network", "other-cloud")
					&& this.answers.is("load-balancer", "none")) {
				add("drivers", Status.NOT_COVERED, "no-balancer");
			}
		}
		if (this.answers.is("failover-errors", "not-tolerated")) {
			add("failover-errors", Status.NOT_COVERED, "retry");
		}
	}

	private void addOns() {
		if (this.answers.is("backups", "host", "witness", "s3")) {
			included("backups", this.shape.addOns().backedUp());
		}
		if (this.answers.is("monitoring", "prometheus")) {
			included("monitoring", this.shape.addOns().monitoring());
		}
		if (this.plan.advice().settings().value(ImportMethod.CHOICE) != ImportMethod.NONE) {
			included("existing-data", this.shape.platform().installed());
		}
		if (this.answers.is("replication", "sync", "quorum", "strict") && this.shape.single()) {
			add("replication", Status.MISSED, "no-replica");
		}
		else if (this.answers.is("rpo", "zero") && this.answers.is("without-standby", "stop") && this.shape.single()) {
			add("without-standby", Status.MISSED, "no-replica");
		}
		else if (this.answers.is("replication", "quorum", "strict") && !this.plan.synchronous().quorum()) {
			add("replication", Status.NOT_COVERED, "old-patroni");
		}
	}

	/** The question is about the cluster's hosts. A backup host has its own question. */
	private void hostLimit() {
		String question = HostsAvailable.CHOICE.id();
		HostsAvailable limit = HostsAvailable.CHOICE.read(this.answers.unadjusted(question).option().id());
		if (limit != HostsAvailable.EIGHT) {
			// A second site comes on top of the limit, but a standby server doesn't.
			boolean secondSite = OtherSite.of(this.plan).isPresent() && !this.shape.single();
			int hosts = this.plan.hosts().size() + ((OtherSite.of(this.plan).isPresent() && !secondSite)
					? OtherSite.of(this.plan).orElseThrow().inventory().hosts().size() : 0);
			int most = (limit == HostsAvailable.TWO) ? 2 : limit.most();
			if (!secondSite && this.plan.advice().settings().value(Standby.CHOICE) == Standby.SITE) {
				most += this.answers.is("second-site", "one") ? 1 : this.answers.is("second-site", "three") ? 3 : 0;
			}
			// The witness is then the backup host.
			boolean voting = limit == HostsAvailable.TWO && this.shape.backupsOnWitness();
			hosts -= voting ? 1 : 0;
			add(question, (hosts <= most) ? Status.MET : Status.MISSED,
					voting ? "beside-witness" : extraHosts(secondSite), hosts, most);
		}
	}

	private String extraHosts(boolean secondSite) {
		if (secondSite) {
			return this.shape.extraBackupHost() ? "beside-site-and-backups" : "beside-site";
		}
		return this.shape.extraBackupHost() ? "beside-backups" : "count";
	}

	private void layers() {
		if (this.answers.is("layers", "separate")) {
			boolean apart = !this.shape.etcdOnDatabaseHosts()
					&& (this.shape.design() == Design.SIMPLE || !this.shape.entryOnDatabaseHosts());
			add("layers", apart ? Status.MET : Status.MISSED, apart ? "apart" : "shared");
		}
	}

	private void included(String question, boolean included) {
		add(question, included ? Status.MET : Status.NOT_COVERED, included ? "included" : "lacking");
	}

	/** With a standby in another site, the verdict also covers the loss of a site. */
	private void metInSite(String question, String reason, Object... arguments) {
		this.verdicts.add(new Verdict(question, Status.MET,
				() -> Message.of("verdict." + question + "." + reason, arguments).then(ifSiteFails(question))));
	}

	private Message ifSiteFails(String question) {
		if (OtherSite.of(this.plan).isPresent()) {
			return Message.of("verdict." + question + ".site-limit");
		}
		if (!question.equals("rto") || !this.cluster.survival().spansSites()) {
			return Message.NONE;
		}
		return Forecasts.of(this.plan)
			.stream()
			.filter((forecast) -> forecast.scenario() == Scenario.SITE_CUT && !forecast.unbounded())
			.map((forecast) -> (long) Math.ceil(this.cluster.bound(forecast).orElse(0)))
			.filter((seconds) -> seconds > Shortfalls.allowedOutage(this.answers))
			.map((seconds) -> Message.of("verdict.rto.whole-site", seconds))
			.findFirst()
			.orElse(Message.NONE);
	}

	private void missed(String question, Supplier<Optional<Finding>> shortfall) {
		this.verdicts.add(new Verdict(question, Status.MISSED, () -> shortfall.get().orElseThrow().message()));
	}

	private void add(String question, Status status, String reason, Object... arguments) {
		this.verdicts
			.add(new Verdict(question, status, () -> Message.of("verdict." + question + "." + reason, arguments)));
	}

}
