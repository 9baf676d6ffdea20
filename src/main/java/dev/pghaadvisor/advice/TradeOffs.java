package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.layout.Candidate;
import dev.pghaadvisor.advice.layout.CandidateRanking;
import dev.pghaadvisor.advice.layout.DecisionReason;
import dev.pghaadvisor.advice.layout.Subject;
import dev.pghaadvisor.forecast.outage.OutageBound;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.AskedCluster;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;

/** Says what a suggested change gives up, by comparing the clusters before and after. */
record TradeOffs(RuleBook book, Evaluation now, AskedCluster asked, Candidate current, AlternativeClusters trials) {

	/**
	 * Returns false if the warning's fix leads to no cluster, keeps the warning, or makes
	 * things worse.
	 */
	boolean helps(Finding warning) {
		return this.trials.of(warning.effect().fix(), keptLayout())
			.filter((trial) -> !onlyRaisesTheLimit(warning.effect().fix(), trial))
			.map(this::outcome)
			.filter((then) -> then.warnings().stream().noneMatch((one) -> one.rule().equals(warning.rule())))
			.filter((then) -> improves(then) && this.current.unmet().containsAll(then.trial().missed())
					|| isWayOut(then) || isWorthAWitness(then.trial()))
			.isPresent();
	}

	Optional<OfferOutcome> resultOf(Map<String, String> change) {
		return this.trials.of(change, keptLayout())
			.map((trial) -> new OfferOutcome(trial.sketch(), trial.machines(), of(trial)));
	}

	/**
	 * Returns whether the cluster keeps its roles if an answer changes. A pair on an
	 * existing etcd follows from the answers, so a link doesn't keep it.
	 */
	boolean hasOwnLayout() {
		boolean pair = plan().shape().hasExistingEtcd() && plan().inventory().isExample()
				&& !this.now.hasLayoutNotice();
		return this.asked.isRecorded()
				|| this.now.decision(Subject.MACHINES).cause() instanceof DecisionReason.ByRequest && !pair;
	}

	/** A new cluster, in the design that the user chose, if any. */
	AskedCluster newCluster() {
		return this.asked.isRecorded() ? AskedCluster.RECOMMENDED : this.asked;
	}

	/** Negative if the trial's verdicts are better than this cluster's. */
	int compare(Candidate trial) {
		return Arrays.compare(CandidateRanking.ofVerdicts(trial.statuses()),
				CandidateRanking.ofVerdicts(this.current.statuses()));
	}

	/**
	 * One or two servers are worse, but can be enough. No remedy leads back, because none
	 * lifts the limit to get three hosts.
	 */
	private boolean isWayOut(Outcome then) {
		boolean usual = plan().advice().answers().get(HostsAvailable.CHOICE) == HostsAvailable.EIGHT
				&& plan().hosts().size() == HostsAvailable.THREE.most();
		return then.trial().nodes().single() && (usual || ThirdMachine.isAdded(plan()));
	}

	/**
	 * A witness adds warnings, but gives two servers a failover, or fits a cluster and
	 * its backups into three machines.
	 */
	private boolean isWorthAWitness(Candidate then) {
		boolean savesAMachine = plan().advice().answers().is("hosts", "three")
				&& then.sketch().shape().backupsOnWitness() && then.machines() < this.current.machines();
		boolean addsFailover = plan().hasStandbyServer() && then.nodes().hasWitness();
		return (savesAMachine || addsFailover) && then.meetsAsMuchAs(this.current);
	}

	private boolean improves(Outcome then) {
		int verdicts = compare(then.trial());
		return verdicts < 0 || verdicts == 0 && Arrays.compare(CandidateRanking.ofRisks(this.book, then.warnings()),
				CandidateRanking.ofRisks(this.book, this.now.risks())) < 0;
	}

	/** Returns whether a change of the host limit leaves the cluster as it is. */
	boolean onlyRaisesTheLimit(Map<String, String> change, Candidate trial) {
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
		Topology nodes = this.current.nodes();
		if (nodes.single() || plan().advice().given().isPresent() || !this.book.questionnaire().offers(change)
				|| plan().advice().answers().get(HostsAvailable.CHOICE) != HostsAvailable.EIGHT) {
			return Optional.empty();
		}
		return this.trials.of(change, newCluster())
			.filter((trial) -> trial.nodes().design() == nodes.design())
			.filter((trial) -> trial.meets("layers") && trial.machines() > this.current.machines())
			.map((trial) -> new Remedy(Stream.of(Role.ETCD, Role.HAPROXY)
				.filter((role) -> nodes.has(role) && nodes.roles().get(0).contains(role))
				.map((role) -> Message.of("why-hosts." + role.id()))
				.reduce(Message.NONE, Message::then), change, of(trial)));
	}

	AskedCluster keptLayout() {
		return hasOwnLayout() ? new AskedCluster.Recorded(Built.of(plan().shape())) : newCluster();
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
			Optional<Candidate> smaller = asGood(change, newCluster())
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
		return asGood(change, newCluster()).filter((trial) -> trial.machines() < this.current.machines())
			.map((trial) -> new Remedy(
					Message.of("offer.smaller." + question + "." + option, trial.machines(), this.current.machines()),
					change, of(trial)));
	}

	private Optional<Candidate> asGood(Map<String, String> change, AskedCluster layout) {
		if (!this.book.questionnaire().offers(change)) {
			return Optional.empty();
		}
		return this.trials.of(change, layout).filter((trial) -> trial.meetsAsMuchAs(this.current));
	}

	/** The cluster behind the link to a design, or empty if the answers rule it out. */
	Optional<Candidate> inDesign(Design design) {
		if (!plan().advice().allows(design)) {
			return Optional.empty();
		}
		return this.trials.of(Map.of(), new AskedCluster.New(design))
			.filter((trial) -> trial.nodes().design() == design);
	}

	boolean isAsGood(Candidate trial) {
		return compare(trial) <= 0 && this.current.unmet().containsAll(trial.unmet());
	}

	/** The user asks for the design, so losing HAProxy isn't a cost. */
	List<Message> ofOtherDesign(Candidate trial) {
		return of(trial).stream().filter((cost) -> !cost.key().equals("trade.haproxy")).toList();
	}

	List<Message> of(Candidate trial) {
		return givenUp(outcome(trial));
	}

	ClusterPlan plan() {
		return this.current.sketch();
	}

	private Outcome outcome(Candidate trial) {
		return new Outcome(trial, PlanWarnings.of(this.book, trial.assessment(), trial.statuses()));
	}

	private List<Message> givenUp(Outcome then) {
		List<Message> costs = new ArrayList<>(lostRequirements(then.trial()));
		costs.addAll(lostProtection(then));
		costs.addAll(sharedLayers(then.trial().nodes()));
		longerOutage(then.trial()).ifPresent(costs::add);
		if (then.trial().isOnCall() && !this.current.isOnCall()) {
			costs.add(Message.of("trade.on-call"));
		}
		if (then.trial().machines() > this.current.machines()) {
			costs.add(Message.of("trade.machines", then.trial().machines(), this.current.machines()));
		}
		// One server has every risk of a cluster, only without these warnings.
		if (!plan().shape().single()) {
			newRisks(then).forEach((risk) -> costs.add(cost(risk)));
		}
		return costs.stream().distinct().toList();
	}

	private List<Message> lostRequirements(Candidate then) {
		// One server misses a requirement by far more than the cluster that just misses
		// it.
		boolean givesUpFailover = then.nodes().single() && !this.current.nodes().single();
		List<String> lost = then.unmet()
			.stream()
			.filter(plan().advice().answers()::isAsked)
			.filter((question) -> this.current.meets(question) || then.missed().contains(question)
					&& (givesUpFailover || !this.current.missed().contains(question)))
			.toList();
		// One server is judged by one failure, so a cluster that needs two isn't worse.
		boolean needsTwo = lost.contains("rpo") && this.current.nodes().single() && then.assessment().loss().rare();
		return Stream
			.of(Requirement.unmet(lost.stream().filter((question) -> !needsTwo || !question.equals("rpo")).toList()),
					Message.of("tile.second-failure").when(needsTwo))
			.filter((cost) -> !cost.isEmpty())
			.toList();
	}

	private List<Message> lostProtection(Outcome then) {
		Shape before = plan().shape();
		Shape after = then.trial().sketch().shape();
		int copies = after.nodes().databases();
		boolean backups = before.addOns().backedUp() && !after.addOns().backedUp();
		return Stream
			.of(Message.of("trade.failover").when(after.single() && !before.single()),
					Message.of("trade.haproxy")
						.when(!after.single() && after.design() == Design.SIMPLE && before.design() == Design.FULL),
					Message.of("trade.copies", copies, before.nodes().databases())
						.when(copies > 1 && copies < before.nodes().databases() && !then.warnsOfOneReplica()),
					Message.of("trade.etcd-members", before.nodes().etcdMembers())
						.when(before.nodes().etcdMembers() > 3 && after.nodes().etcdMembers() == 3),
					Message.of("trade.writes-stop")
						.when(before.single() && then.trial().sketch().synchronous().strict() && !after.single()),
					Message.of("verdict.backups.lacking").when(backups))
			.filter((cost) -> !cost.equals(Message.NONE))
			.toList();
	}

	/** What is lost if a layer moves from its own hosts to the database hosts. */
	private List<Message> sharedLayers(Topology after) {
		return Stream.of(Role.ETCD, Role.HAPROXY)
			.filter((role) -> this.current.nodes().has(role) && !this.current.nodes().roles().get(0).contains(role))
			.filter((role) -> !after.single() && after.roles().get(0).contains(role))
			.map((role) -> Message.of("trade.shared-" + role.id()))
			.toList();
	}

	private Optional<Message> longerOutage(Candidate then) {
		OutageBound before = this.current.assessment().outage();
		OutageBound after = then.assessment().outage();
		boolean longer = !before.unbounded() && !after.unbounded()
				&& after.seconds() > before.seconds() + Candidate.SAME_OUTAGE_SECONDS;
		return longer ? Optional.of(Message.of("trade.outage", after.seconds(), before.seconds())) : Optional.empty();
	}

	/** The page that opens lists the lesser risks too. */
	private Stream<Finding> newRisks(Outcome then) {
		return then.warnings()
			.stream()
			.filter((one) -> one.effect() instanceof Effect.Warn warn && warn.harm().compareTo(Harm.SERIOUS) <= 0)
			// Two rules can give the same warning, and a report without playbooks omits
			// some.
			.filter((one) -> Stream.concat(this.now.warnings().stream(), withoutPlaybooks())
				.noneMatch((old) -> old.rule().equals(one.rule()) || sameHeadline(old, one)))
			// A standby site that stays adds no risk, whichever rule names it.
			.filter((one) -> !(OtherSite.of(plan()).isPresent() && one.answers().containsKey("sites")
					&& OtherSite.of(then.trial().sketch()).isPresent()))
			.filter((one) -> this.current.meets("rto")
					|| !this.book.traits(one.rule()).denies().equals(Optional.of("rto")));
	}

	private Stream<Finding> withoutPlaybooks() {
		return plan().shape().platform().installed() ? Stream.empty() : plan().advice().warnings().stream();
	}

	/** Two rules can warn of the same thing, for different answers. */
	private static boolean sameHeadline(Finding one, Finding other) {
		String written = one.message().written();
		return (written != null) ? written.equals(other.message().written()) : one.message().equals(other.message());
	}

	/** Strict mode's warning also names its throughput, which protects nothing. */
	private static Message cost(Finding warning) {
		return warning.rule().startsWith("commits-wait-without-") ? Message.of("trade.writes-stop") : warning.message();
	}

	private record Outcome(Candidate trial, List<Finding> warnings) {

		boolean warnsOfOneReplica() {
			return this.warnings.stream().anyMatch((one) -> one.rule().startsWith("one-replica-"));
		}

	}

}
