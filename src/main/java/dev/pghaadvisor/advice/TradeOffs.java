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
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.OutageBound;
import dev.pghaadvisor.forecast.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;

/** Says what a suggested change gives up, by comparing the clusters before and after. */
record TradeOffs(RuleBook book, Evaluation now, Assessment cluster, Trials trials) {

	/** The outage bound differs by this much between entry points alone. */
	private static final int SAME_OUTAGE_SECONDS = 3;

	/**
	 * Returns empty if the warning's fix leads to no cluster, keeps the warning, or makes
	 * things worse.
	 */
	Optional<List<Message>> ofFix(Finding warning) {
		Map<String, String> layout = plan().advice().given().isPresent() ? Built.of(plan().shape()).toMap() : Map.of();
		return this.trials.of(warning.effect().fix(), layout)
			.map(this::outcome)
			.filter((then) -> then.warnings().stream().noneMatch((one) -> one.rule().equals(warning.rule())))
			.filter((then) -> improves(then) && unmet().containsAll(then.trial().missed()) || isWayOut(then))
			.map(this::givenUp);
	}

	/** Negative if the trial's verdicts are better than this cluster's. */
	int compare(Trial trial) {
		return Arrays.compare(Standing.ofVerdicts(trial.statuses()),
				Standing.ofVerdicts(Evaluation.statuses(this.now.requirements())));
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

	/**
	 * A cluster with fewer hosts or databases and no worse verdicts, unless the user
	 * chose the layout.
	 */
	Optional<Remedy> smaller() {
		Nodes nodes = plan().shape().nodes();
		if (nodes.hosts() <= HostsAvailable.THREE.most() || plan().advice().given().isPresent()) {
			return Optional.empty();
		}
		return Stream.of(limit("three"), limit("five"), Map.of("replication", "sync"))
			.filter(this.book.questionnaire()::offers)
			.flatMap((change) -> this.trials.of(change, Map.of())
				.filter((trial) -> trial.nodes().design() == nodes.design() && unmet().containsAll(trial.unmet())
						&& compare(trial) <= 0)
				.filter((trial) -> (trial.nodes().hosts() < nodes.hosts()
						|| trial.nodes().databases() < nodes.databases()) && trial.isSound())
				.map((trial) -> new Remedy(words(trial.nodes()), change,
						Stream.concat(shared(trial.nodes()), of(trial).stream()).toList()))
				.stream())
			.findFirst();
	}

	private Message words(Nodes smaller) {
		return Message.of(OtherSite.of(plan()).isPresent() ? "smaller.apart.site" : "smaller.apart", smaller.hosts())
			.then(Message.of("smaller.without", smaller.databases()))
			.then(Message.of("smaller.verdicts"));
	}

	/** The limit would otherwise have to hold the second site too. */
	private Map<String, String> limit(String hosts) {
		return OtherSite.of(plan())
			.map((other) -> Map.of("hosts", hosts, "second-site", other.shape().single() ? "one" : "three"))
			.orElse(Map.of("hosts", hosts));
	}

	private Stream<Message> shared(Nodes smaller) {
		return Stream.of(Role.HAPROXY, Role.ETCD)
			.filter((role) -> smaller.dedicated(role) == 0 && plan().shape().nodes().dedicated(role) > 1)
			.map((role) -> Message.of("trade.shared", role.programs().get(0)));
	}

	private List<String> unmet() {
		return this.now.requirements().stream().filter((one) -> !one.met()).map(Requirement::question).toList();
	}

	List<Message> of(Trial trial) {
		return givenUp(outcome(trial));
	}

	ClusterPlan plan() {
		return this.cluster.plan();
	}

	private Outcome outcome(Trial trial) {
		return new Outcome(trial, PlanWarnings.of(this.book, trial.assessment(), trial.statuses()));
	}

	private List<Message> givenUp(Outcome then) {
		ClusterPlan after = then.trial().sketch();
		List<Message> costs = new ArrayList<>();
		List<String> unmet = unmet();
		then.trial()
			.unmet()
			.stream()
			.filter((question) -> !unmet.contains(question))
			.forEach((question) -> costs.add(Message.of("trade.requirement", Message.of("requirement." + question))));
		if (unmet.contains("hosts") && plan().advice().answers().is("second-site", "by-need")
				&& after.advice().answers().is("second-site", "one", "three")) {
			costs.add(Message.of("trade.beyond-limit"));
		}
		if (after.shape().single() && !plan().shape().single()) {
			costs.add(Message.of("trade.failover"));
		}
		else if (after.shape().design() == Design.SIMPLE && plan().shape().design() == Design.FULL) {
			costs.add(Message.of("trade.haproxy"));
		}
		if (after.synchronous().on() && !plan().synchronous().on()) {
			costs.add(Message.of("trade.commits-wait"));
		}
		if (plan().shape().addOns().backedUp() && !after.shape().addOns().backedUp()) {
			costs.add(Message.of("verdict.backups.lacking"));
		}
		costs.addAll(figures(then.trial().assessment()));
		// One server has every risk of a cluster, only without these warnings.
		if (plan().shape().single()) {
			return costs;
		}
		Set<String> known = this.now.warnings().stream().map(Finding::rule).collect(Collectors.toSet());
		then.warnings()
			.stream()
			.filter((one) -> one.effect() instanceof Effect.Warn warn && warn.harm() != Harm.NOTE)
			.filter((one) -> !known.contains(one.rule()))
			.forEach((one) -> costs.add(one.headline()));
		return costs.stream().distinct().toList();
	}

	private List<Message> figures(Assessment after) {
		List<Message> costs = new ArrayList<>();
		OutageBound before = this.cluster.outage();
		OutageBound outage = after.outage();
		if (!before.unbounded() && !outage.unbounded() && outage.seconds() > before.seconds() + SAME_OUTAGE_SECONDS) {
			costs.add(Message.of("trade.outage", outage.seconds(), before.seconds()));
		}

		if (machines(after.plan()) > machines(plan())) {
			costs.add(Message.of("trade.machines", machines(after.plan()), machines(plan())));
		}
		return costs;
	}

	private static int machines(ClusterPlan plan) {
		return OtherSite.of(plan).map(OtherSite::total).orElse(plan.allHosts().size());
	}

	private record Outcome(Trial trial, List<Finding> warnings) {
	}

}
