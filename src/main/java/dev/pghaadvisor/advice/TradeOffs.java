package dev.pghaadvisor.advice;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import dev.pghaadvisor.advice.layout.Trial;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.OutageBound;
import dev.pghaadvisor.forecast.Requirement;
import dev.pghaadvisor.forecast.Requirements;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.Built;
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

	/** Returns empty if the warning's fix leads to no cluster, or keeps the warning. */
	Optional<List<Message>> ofFix(Finding warning) {
		Map<String, String> layout = plan().advice().given().isPresent() ? Built.of(plan().shape()).toMap() : Map.of();
		return this.trials.of(warning.effect().fix(), layout)
			.map(this::outcome)
			.filter((then) -> then.warnings().stream().noneMatch((one) -> one.rule().equals(warning.rule())))
			.map(this::givenUp);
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
		Set<String> unmet = this.now.requirements()
			.stream()
			.filter((one) -> !one.met())
			.map(Requirement::question)
			.collect(Collectors.toSet());
		new TreeSet<>(then.trial().statuses().keySet()).stream()
			.filter((question) -> !then.trial().meets(question) && !unmet.contains(question))
			.forEach((question) -> costs.add(unmet(question, then.trial().assessment())));
		if (unmet.contains("hosts") && changes("second-site", after)) {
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

	/**
	 * A change that sets a target and misses it would seem to contradict itself without
	 * the reason.
	 */
	private Message unmet(String question, Assessment after) {
		Message unmet = Message.of("trade.requirement", Message.of("requirement." + question));
		if (!changes(question, after.plan())) {
			return unmet;
		}
		return Requirements.of(after)
			.stream()
			.filter((one) -> one.question().equals(question))
			.map(Requirement::reason)
			.reduce(unmet, Message::then);
	}

	private boolean changes(String question, ClusterPlan after) {
		return !Objects.equals(after.advice().answers().options().get(question),
				plan().advice().answers().options().get(question));
	}

	private List<Message> figures(Assessment after) {
		List<Message> costs = new ArrayList<>();
		OutageBound before = this.cluster.outage();
		OutageBound outage = after.outage();
		if (!before.unbounded() && !outage.unbounded() && outage.seconds() > before.seconds() + SAME_OUTAGE_SECONDS) {
			costs.add(Message.of("trade.outage", outage.seconds(), before.seconds()));
		}
		String year = after.availability().percent();
		String yearBefore = this.cluster.availability().percent();
		if (new BigDecimal(year).compareTo(new BigDecimal(yearBefore)) < 0) {
			costs.add(Message.of("trade.availability", Double.valueOf(year)));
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
