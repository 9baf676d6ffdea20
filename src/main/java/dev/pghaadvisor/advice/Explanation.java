package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

import dev.pghaadvisor.advice.layout.OwnLayout;
import dev.pghaadvisor.forecast.ClusterFacts;
import dev.pghaadvisor.forecast.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Counterfactual;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/**
 * The alternatives to an {@link Evaluation}. Each part considers other clusters, so it is
 * calculated when it is first read.
 */
public final class Explanation {

	private final RuleBook book;

	private final Supplier<List<Counterfactual>> counterfactuals;

	private final Supplier<List<DesignForecast>> designForecasts;

	private final Supplier<List<SizeOption>> sizeOptions;

	private final @Nullable Remedies remedies;

	private final @Nullable TradeOffs tradeOffs;

	private final List<Requirement> ofFullBundle;

	private final boolean smallZip;

	/**
	 * @param full the evaluation of the full bundle, which the searches compare with
	 */
	Explanation(RuleBook book, DatedMeasurements measurements, Evaluation evaluation, Evaluation full, Effort effort) {
		this.ofFullBundle = full.requirements();
		this.book = book;
		Advice advice = evaluation.advice();
		// If the design is already fixed, different answers can't change it.
		this.counterfactuals = SingletonSupplier
			.of(() -> advice.given().isPresent() ? List.of() : List.copyOf(book.counterfactuals(advice.answers())));
		ClusterPlan plan = evaluation.plan();
		this.smallZip = plan != null && plan.shape().platform().smallZip();
		if (plan == null) {
			this.designForecasts = List::of;
			this.sizeOptions = List::of;
			this.remedies = null;
			this.tradeOffs = null;
			return;
		}
		Supplier<Settings> others = SingletonSupplier
			.of(() -> book.settings(advice.answers(), plan.shape().design().other()));
		this.designForecasts = SingletonSupplier.of(() -> designForecasts(measurements, plan, others.get()));
		this.sizeOptions = SingletonSupplier.of(() -> SizeOptions.of(plan, others.get()));
		ClusterPlan whole = Objects.requireNonNull(full.plan());
		this.tradeOffs = new TradeOffs(book, full, whole, new Trials(book, whole, effort));
		this.remedies = new Remedies(this.tradeOffs);
	}

	/** The smallest changes to the answers that would alter the advice. */
	public List<Counterfactual> counterfactuals() {
		return this.counterfactuals.get();
	}

	/**
	 * The plan's forecasts, followed by the other design's if the answers allow that
	 * design.
	 */
	public List<DesignForecast> designForecasts() {
		return this.designForecasts.get();
	}

	/** The design for other answers, or null if they rule out both. */
	public @Nullable Design design(Answers others) {
		return this.book.design(others);
	}

	/** Every size that the answers allow, smallest first. */
	public List<SizeOption> sizeOptions() {
		return this.sizeOptions.get();
	}

	/** The smallest change that meets a requirement. */
	public Optional<Remedy> remedy(Requirement requirement) {
		if (this.smallZip && SmallZip.isGap(requirement, this.ofFullBundle)) {
			return Optional.of(new Remedy(Message.of("remedy.full-bundle"), Map.of(), List.of()));
		}
		return (this.remedies != null) ? this.remedies.of(requirement) : Optional.empty();
	}

	/** What a warning's fix gives up, or empty if the fix wouldn't remove the warning. */
	public Optional<List<Message>> tradeOff(Finding warning) {
		return (this.tradeOffs != null) ? this.tradeOffs.ofFix(warning) : Optional.of(List.of());
	}

	/** A smaller cluster with the same verdicts and the same estimate. */
	public Optional<Remedy> fewerHosts() {
		return Optional.ofNullable(this.tradeOffs).flatMap(FewerHosts::of);
	}

	private static List<DesignForecast> designForecasts(DatedMeasurements measurements, ClusterPlan plan,
			Settings others) {
		DesignForecast own = measurements.designForecast(ClusterFacts.of(plan), plan.balancer());
		Design other = plan.shape().design().other();
		if (plan.shape().single() || others.value(Footprint.CHOICE).design() != other) {
			return List.of(own);
		}
		Shape ruled = Shape.of(other, others).with(plan.shape().platform().kind());
		Shape shape = plan.shape().hasExistingEtcd() ? ruled.with(new Nodes(OwnLayout.withoutEtcd(ruled.nodes(), 0)))
				: ruled;
		Balancer balancer = shape.entry().balanced() ? others.value(Balancer.CHOICE).orElse(null) : null;
		return List.of(own,
				measurements.designForecast(ClusterFacts.of(shape, others, plan.inventory().probes()), balancer));
	}

}
