package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.layout.Standing;
import dev.pghaadvisor.advice.layout.Trial;
import dev.pghaadvisor.forecast.outage.OutageBound;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.AskedCluster;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;

/** Says what a suggested change gives up, by comparing the clusters before and after. */
record TradeOffs(RuleBook book, Evaluation now, Trial current, Trials trials) {

	/**
	 * Returns empty if the warning's fix leads to no cluster, keeps the warning, or makes
	 * things worse.
	 */
	Optional<List<Message>> ofFix(Finding warning) {

		return this.trials.of(warning.effect().fix(), keptLayout())
			.filter((trial) -> !onlyRaisesTheLimit(warning.effect().fix(), trial))
			.map(this::outcome)
			.filter((then) -> then.warnings().stream().noneMatch((one) -> one.rule().equals(warning.rule())))
			.filter((then) -> improves(then) && this.current.unmet().containsAll(then.trial().missed())
					|| isWayOut(then))
			.map(this::givenUp);
	}

	/** A pair on an existing etcd follows from the answers, so a link doesn't keep it. */
	boolean hasOwnLayout() {
		return plan().advice().given().isPresent()
				&& !(plan().shape().hasExistingEtcd() && plan().inventory().isExample() && !this.now.hasLayoutNotice());
	}

	/** Negative if the trial's verdicts are better than this cluster's. */
	int compare(Trial trial) {
		return Arrays.compare(Standing.ofVerdicts(trial.statuses()), Standing.ofVerdicts(this.current.statuses()));
	}

	/**
	 * One server is worse, but can be enough. No remedy leads back, because none lifts
	 * the limit to get three hosts.
	 */
	private boolean isWayOut(Outcome then) {
		return then.trial().nodes().single()
				&& plan().advice().answers().get(HostsAvailable.CHOICE) == HostsAvailable.EIGHT
				&& plan().hosts().size() == HostsAvailable.THREE.most();
	}

	private boolean improves(Outcome then) {
		int verdicts = compare(then.trial());
		return verdicts < 0 || verdicts == 0 && Arrays.compare(Standing.ofRisks(this.book, then.warnings()),
				Standing.ofRisks(this.book, this.now.risks())) < 0;
	}

	/** Returns whether a change of the host limit leaves the cluster as it is. */
	boolean onlyRaisesTheLimit(Map<String, String> change, Trial trial) {
		return change.keySet().equals(Set.of("hosts")) && trial.nodes().equals(this.current.nodes())
				&& trial.machines() == this.current.machines()
				&& trial.sketch().hasStandbyServer() == plan().hasStandbyServer()
				&& trial.sketch().synchronous().equals(plan().synchronous());
	}

	/**
	 * Own hosts for etcd and HAProxy, unless the user chose the layout or lacks the
	 * hosts.
	 */
	Optional<Remedy> separateLayers() {
		Map<String, String> change = Map.of("layers", "separate");
		Nodes nodes = this.current.nodes();
		if (nodes.single() || plan().advice().given().isPresent() || !this.book.questionnaire().offers(change)
				|| plan().advice().answers().get(HostsAvailable.CHOICE) != HostsAvailable.EIGHT) {
			return Optional.empty();
		}
		return this.trials.of(change, AskedCluster.RECOMMENDED)
			.filter((trial) -> trial.meets("layers") && trial.machines() > this.current.machines())
			.map((trial) -> new Remedy(Stream.of(Role.ETCD, Role.HAPROXY)
				.filter((role) -> nodes.has(role) && nodes.roles().get(0).contains(role))
				.map((role) -> Message.of("why-hosts." + role.id()))
				.reduce(Message.NONE, Message::then), change, of(trial)));
	}

	private AskedCluster keptLayout() {
		return hasOwnLayout() ? new AskedCluster.Recorded(Built.of(plan().shape())) : AskedCluster.RECOMMENDED;
	}

	/** Another replication mode, if that meets as much. */
	Optional<Remedy> otherMode(String mode) {
		Map<String, String> change = Map.of("replication", mode);
		return asGood(change, keptLayout())
			.filter((trial) -> !trial.sketch().synchronous().equals(plan().synchronous()))
			.map((trial) -> new Remedy(Message.of("offer.replication." + (mode.equals("by-need") ? "async" : mode)),
					change, of(trial)));
	}

	/** The same design on fewer machines, if those meet as much. */
	Optional<Remedy> fewerMachines() {
		if (hasOwnLayout()) {
			return Optional.empty();
		}
		for (HostsAvailable limit : List.of(HostsAvailable.THREE, HostsAvailable.FIVE)) {
			Map<String, String> change = Map.of(HostsAvailable.CHOICE.id(), limit.id());
			Optional<Trial> smaller = asGood(change, AskedCluster.RECOMMENDED)
				.filter((trial) -> trial.nodes().design() == plan().shape().design()
						&& trial.nodes().hosts() < plan().hosts().size() && !trial.isLessDurableThan(this.current));
			if (smaller.isPresent()) {
				Message words = Message.of("offer.fewer-machines", smaller.get().machines(), this.current.machines());
				return Optional.of(new Remedy(words, change, of(smaller.get())));
			}
		}
		return Optional.empty();
	}

	/**
	 * The smaller cluster that an answer gives instead of our default, if it meets as
	 * much.
	 */
	Optional<Remedy> smallerWith(String question, String option) {
		if (hasOwnLayout() || plan().advice().answers().isAsked(question)) {
			return Optional.empty();
		}
		Map<String, String> change = Map.of(question, option);
		return asGood(change, AskedCluster.RECOMMENDED).filter((trial) -> trial.machines() < this.current.machines())
			.map((trial) -> new Remedy(
					Message.of("offer.smaller." + question + "." + option, trial.machines(), this.current.machines()),
					change, of(trial)));
	}

	private Optional<Trial> asGood(Map<String, String> change, AskedCluster layout) {
		if (!this.book.questionnaire().offers(change)) {
			return Optional.empty();
		}
		return this.trials.of(change, layout).filter((trial) -> trial.meetsAsMuchAs(this.current));
	}

	/** The cluster behind the link to a design, or empty if the answers rule it out. */
	Optional<Trial> inDesign(Design design) {
		if (!plan().advice().allows(design)) {
			return Optional.empty();
		}
		return this.trials.of(Map.of(), new AskedCluster.New(design))
			.filter((trial) -> trial.nodes().design() == design);
	}

	boolean isAsGood(Trial trial) {
		return compare(trial) <= 0 && this.current.unmet().containsAll(trial.unmet());
	}

	/** The user asks for the design, so losing HAProxy isn't a cost. */
	List<Message> ofOtherDesign(Trial trial) {
		return of(trial).stream().filter((cost) -> !cost.key().equals("trade.haproxy")).toList();
	}

	List<Message> of(Trial trial) {
		return givenUp(outcome(trial));
	}

	ClusterPlan plan() {
		return this.current.sketch();
	}

	private Outcome outcome(Trial trial) {
		return new Outcome(trial, PlanWarnings.of(this.book, trial.assessment(), trial.statuses()));
	}

	private List<Message> givenUp(Outcome then) {
		ClusterPlan after = then.trial().sketch();
		List<Message> costs = new ArrayList<>();
		List<String> unmet = this.current.unmet();
		List<Message> lost = then.trial()
			.unmet()
			.stream()
			.filter((question) -> !unmet.contains(question)
					|| then.trial().missed().contains(question) && !this.current.missed().contains(question))
			.map((question) -> Message.of("requirement." + question))
			.toList();
		if (!lost.isEmpty()) {
			costs.add((lost.size() == 1) ? Message.of("trade.requirement", lost.get(0))
					: Message.of("trade.requirements", Message.quoted(lost)));
		}
		if (after.shape().single() && !plan().shape().single()) {
			costs.add(Message.of("trade.failover"));
		}
		else if (after.shape().design() == Design.SIMPLE && plan().shape().design() == Design.FULL) {
			costs.add(Message.of("trade.haproxy"));
		}
		int copies = after.shape().nodes().databases();
		if (copies > 1 && copies < plan().shape().nodes().databases() && !then.warnsOfOneReplica()) {
			costs.add(Message.of("trade.copies", copies, plan().shape().nodes().databases()));
		}
		costs.addAll(failoverLimits(after));
		costs.addAll(sharedLayers(after.shape().nodes()));
		if (after.advice().answers().is("network", "routed") && after.shape().entry() == ClientAccess.KEEPALIVED
				&& plan().shape().entry() != ClientAccess.KEEPALIVED) {
			costs.add(Message.of("trade.shared-subnet"));
		}
		costs.addAll(waits(then.trial()));
		if (plan().shape().addOns().backedUp() && !after.shape().addOns().backedUp()) {
			costs.add(Message.of("verdict.backups.lacking"));
		}
		costs.addAll(figures(then.trial()));
		// One server has every risk of a cluster, only without these warnings.
		if (plan().shape().single()) {
			return costs;
		}
		Set<String> known = this.now.warnings().stream().map(Finding::rule).collect(Collectors.toSet());
		then.warnings()
			.stream()
			.filter((one) -> one.effect() instanceof Effect.Warn warn && warn.harm() != Harm.NOTE)
			.filter((one) -> !known.contains(one.rule()))
			// Two rules can give the same warning.
			.filter((one) -> this.now.warnings().stream().noneMatch((old) -> old.message().equals(one.message())))
			.filter((one) -> !(unmet.contains("rto")
					&& this.book.traits(one.rule()).denies().equals(Optional.of("rto"))))
			.forEach((one) -> costs.add(cost(one)));
		return costs.stream().distinct().toList();
	}

	/**
	 * A synchronous cluster already pays the throughput that strict mode's warning names.
	 */
	private Message cost(Finding warning) {
		boolean paid = plan().synchronous().on() && warning.rule().startsWith("commits-wait-without-");
		return paid ? Message.of("trade.writes-stop") : warning.headline();
	}

	/** When the offered cluster doesn't fail over, although it meets the requirements. */
	private List<Message> failoverLimits(ClusterPlan after) {
		if (plan().shape().single() && !plan().hasStandbyServer() && after.hasStandbyServer()) {
			boolean officeHours = after.advice().answers().is("team", "generalist");
			return List.of(Message.of(officeHours ? "trade.by-hand.office-hours" : "trade.by-hand"));
		}
		int members = this.current.nodes().etcdMembers();
		return (members > 3 && after.shape().nodes().etcdMembers() == 3)
				? List.of(Message.of("trade.etcd-members", members)) : List.of();
	}

	/** What is lost if a layer moves from its own hosts to the database hosts. */
	private List<Message> sharedLayers(Nodes after) {
		return Stream.of(Role.ETCD, Role.HAPROXY)
			.filter((role) -> this.current.nodes().has(role) && !this.current.nodes().roles().get(0).contains(role))
			.filter((role) -> !after.single() && after.roles().get(0).contains(role))
			.map((role) -> Message.of("trade.shared-" + role.id()))
			.toList();
	}

	private List<Message> waits(Trial trial) {
		ClusterPlan after = trial.sketch();
		List<Message> costs = new ArrayList<>();
		if (after.synchronous().on() && !plan().synchronous().on()) {
			costs.add(Message.of("trade.commits-stall"));
		}
		if (after.synchronous().strict() && !plan().synchronous().strict() && after.shape().addOns().backedUp()) {
			costs.add(Message.of(after.shape().platform().installed() ? "trade.restore" : "trade.restore-clone"));
		}
		if (trial.assessment().survival().spansSites() && !this.current.assessment().survival().spansSites()) {
			costs.add(Message.of("limit.distance.databases"));
		}
		return costs;
	}

	private List<Message> figures(Trial after) {
		List<Message> costs = new ArrayList<>();
		OutageBound before = this.current.assessment().outage();
		OutageBound outage = after.assessment().outage();
		if (!before.unbounded() && !outage.unbounded()
				&& outage.seconds() > before.seconds() + Trial.SAME_OUTAGE_SECONDS) {
			costs.add(Message.of("trade.outage", outage.seconds(), before.seconds()));
		}

		if (after.machines() > this.current.machines()) {
			costs.add(Message.of("trade.machines", after.machines(), this.current.machines()));
			if (after.nodes().hasWitness() && !this.current.nodes().hasWitness()) {
				boolean keepsBackups = after.assessment().shape().addOns().backupHost()
						&& !after.assessment().shape().extraBackupHost();
				costs.add(Message.of(keepsBackups ? "trade.witness-with-backups" : "trade.witness"));
			}
		}
		return costs;
	}

	private record Outcome(Trial trial, List<Finding> warnings) {

		boolean warnsOfOneReplica() {
			return this.warnings.stream().anyMatch((one) -> one.rule().startsWith("one-replica-"));
		}

	}

}
