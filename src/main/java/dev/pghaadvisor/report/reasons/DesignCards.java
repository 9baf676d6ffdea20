package dev.pghaadvisor.report.reasons;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.DesignForecast;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.client.ReplicaReads;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.report.drawing.Diagram;
import dev.pghaadvisor.report.drawing.Replays;
import dev.pghaadvisor.report.drawing.Timelines;
import dev.pghaadvisor.report.machines.Machines;
import dev.pghaadvisor.report.offers.AnswerWords;
import dev.pghaadvisor.report.view.Comparison;
import dev.pghaadvisor.report.view.Comparison.Card;
import dev.pghaadvisor.report.view.Replay;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * Words each design's gains and costs for one set of answers. docs/simple-or-full.md has
 * the measurements behind them.
 */
public final class DesignCards {

	private final Recommendation recommendation;

	private final Optional<Rivals> rivals;

	private final List<DesignForecast> forecasts;

	private final Timelines timelines;

	private DesignCards(Recommendation recommendation) {
		this.recommendation = recommendation;
		this.rivals = Rivals.of(recommendation);
		this.forecasts = recommendation.explanation().designForecasts();
		this.timelines = Timelines.onOneAxis(this.forecasts);
	}

	/** Returns null without automatic failover. */
	public static @Nullable Comparison of(Recommendation recommendation) {
		ClusterPlan plan = recommendation.plan();
		return (plan == null || plan.shape().single()) ? null : new DesignCards(recommendation).compare(plan);
	}

	private Comparison compare(ClusterPlan plan) {
		Design own = plan.shape().design();
		Card first = card(this.forecasts.getFirst(), this.rivals, ownVerdict(),
				RuleReasons.behindVerdict(this.recommendation));
		Message verdict = otherVerdict(own.other());
		Message because = whenToChoose(own.other());
		Card second = this.rivals.isPresent()
				? card(this.forecasts.getLast(), this.rivals.map(Rivals::swapped), verdict, because)
				: new Card(title(own.other()), null, List.of(), List.of(), List.of(), verdict, because);
		// The recordings have a virtual IP, so they say little about other entry points.
		Replay replay = (plan.shape().entry() == ClientAccess.KEEPALIVED) ? Replays.of(Machines.of(plan)) : null;
		return new Comparison(this.rivals.map(DesignCards::same).orElse(List.of()), List.of(first, second),
				this.timelines.seconds(), replay);
	}

	private static List<Message> same(Rivals both) {
		return present(Message.of("chart.machines", Rivals.machines(both.own())).when(both.savedMachines() == 0),
				Message.of("card.same.outage").when(both.haveSameOutage()),
				Message.of("card.same.loss").when(both.replicateAlike()),
				Message.of("card.same.downtime").when(!both.hasLessDowntime() && !both.swapped().hasLessDowntime()));
	}

	private Card card(DesignForecast design, Optional<Rivals> against, Message verdict, Message because) {
		Assessment cluster = design.assessment();
		List<Message> gains = new ArrayList<>(gains(cluster));
		against.ifPresent((both) -> gains.addAll(advantages(both)));
		return new Card(title(cluster.shape().design()), Diagram.outline(cluster.shape(), hasReadPath(cluster)),
				this.timelines.of(design), gains, costs(cluster), verdict, because);
	}

	private static Message title(Design design) {
		return Message.of((design == Design.FULL) ? "card.full" : "card.simple");
	}

	private static List<Message> advantages(Rivals both) {
		return present(
				Message.of("card.fewer-machines", Rivals.machines(both.own()), Rivals.machines(both.other()))
					.when(both.savedMachines() > 0),
				Message.of("card.faster", both.savedSeconds()).when(both.savedSeconds() > 0),
				Message
					.of("card.less-downtime", both.own().availability().downtime().words(),
							both.other().availability().downtime().words())
					.when(both.hasLessDowntime()));
	}

	private List<Message> gains(Assessment cluster) {
		Shape shape = cluster.shape();
		if (shape.design() == Design.SIMPLE) {
			return present(Message.of("card.fewest-parts"), reads(cluster).when(hasReadPath(cluster)));
		}
		boolean canHang = shape.entryOnDatabaseHosts() && shape.entry() != ClientAccess.KEEPALIVED;
		return present(Message.of(canHang ? "card.sooner-if-alive" : "card.sooner"),
				wantsReads() ? reads(cluster) : Message.of("card.reads.later").when(onlyHaproxyReachesReplicas()),
				Message.of("card.held").when(shape.holdsClients()));
	}

	private List<Message> costs(Assessment cluster) {
		Shape shape = cluster.shape();
		if (shape.design() == Design.SIMPLE) {
			return present(Message.of(shape.entry().balanced() ? "card.hangs-unless-closed" : "card.hangs"),
					reads(cluster).when(wantsReads() && !hasReadPath(cluster)));
		}
		return present(Message.of("card.one-more-program"), Message.of("card.link")
			.when(cluster.survival().spansSites() && shape.entry() == ClientAccess.KEEPALIVED));
	}

	private static Message reads(Assessment cluster) {
		return Message.of("card.reads." + cluster.reads().id());
	}

	private boolean hasReadPath(Assessment cluster) {
		return wantsReads() && cluster.reads() != ReplicaReads.LEADER;
	}

	private boolean onlyHaproxyReachesReplicas() {
		return this.forecasts.stream().anyMatch((design) -> design.assessment().reads() == ReplicaReads.LEADER);
	}

	private boolean wantsReads() {
		return !this.recommendation.advice().answers().is("read-scaling", "none");
	}

	private Message ownVerdict() {
		Advice advice = this.recommendation.advice();
		if (advice.design() != advice.ruled()) {
			return Message.of("card.yours");
		}
		return Message.of(Rivals.isClose(this.recommendation) ? "card.wins-narrowly" : "card.wins");
	}

	private Message otherVerdict(Design other) {
		return Message.of(isPossible(other) ? "card.choose-if" : "card.ruled-out");
	}

	private Message whenToChoose(Design other) {
		if (isPossible(other)) {
			return Message.of((other == Design.FULL) ? "card.choose-if.full" : "card.choose-if.simple");
		}
		return new Arguments(this.recommendation.advice()).strongest(other.other())
			.filter((one) -> one.effect() instanceof Effect.RequireFull)
			.map((one) -> Message.find("card.ruled-out." + one.rule()).orElseGet(() -> needsHaproxy(one)))
			.orElse(Message.of("card.does-not-fit"));
	}

	private Message needsHaproxy(Finding rule) {
		String question = rule.answers().keySet().iterator().next();
		return Message.of("card.needs-haproxy",
				AnswerWords.said(this.recommendation.advice().answers().answer(question)).words());
	}

	private boolean isPossible(Design other) {
		return this.rivals.isPresent() && this.recommendation.advice().allows(other);
	}

	private static List<Message> present(Message... sentences) {
		return Stream.of(sentences).filter((one) -> !one.isEmpty()).toList();
	}

}
