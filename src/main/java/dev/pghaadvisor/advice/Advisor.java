package dev.pghaadvisor.advice;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.ClusterFacts;
import dev.pghaadvisor.forecast.Forecasts;
import dev.pghaadvisor.forecast.Requirements;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Counterfactual;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.RuleFileException;
import dev.pghaadvisor.rules.Settings;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/** Evaluates answers, plans the cluster and forecasts its outages. */
public final class Advisor {

	private final RuleBook ruleBook;

	private final DatedMeasurements measurements;

	private final Supplier<Set<String>> deciding = SingletonSupplier.of(this::findDeciding);

	/**
	 * Creates an advisor with the given rules.
	 * @param ruleBook the rules to apply
	 * @param measurements all lab recordings, including those made with earlier versions
	 * of the generated files
	 */
	public Advisor(RuleBook ruleBook, Measurements measurements) {
		this.ruleBook = ruleBook;
		this.measurements = new DatedMeasurements(measurements, ruleBook);
	}

	/**
	 * Creates an advisor with the rules in a folder, or with the built-in rules if the
	 * folder is null. Custom rules are checked against sample answers. The built-in rules
	 * are checked by the test suite instead.
	 * @throws RuleFileException if the custom rules are invalid
	 */
	public static Advisor withRules(@Nullable Path folder, Measurements measurements) throws RuleFileException {
		if (folder == null) {
			return new Advisor(RuleBook.bundled(SupportedChoices.ALL), measurements);
		}
		RuleBook book = RuleBook.load(folder, SupportedChoices.ALL);
		Rehearsal.of(book);
		return new Advisor(book, measurements);
	}

	public Measurements measurements() {
		return this.measurements.measurements();
	}

	/**
	 * Returns whether the evidence was recorded with an earlier version of the generated
	 * files.
	 */
	public boolean withEarlierFiles(Evidence evidence) {
		return this.measurements.withEarlierFiles(evidence);
	}

	public Questionnaire questionnaire() {
		return this.ruleBook.questionnaire();
	}

	public List<Finding> warnings(ClusterPlan plan) {
		return PlanWarnings.of(this.ruleBook, plan);
	}

	public RuleBook ruleBook() {
		return this.ruleBook;
	}

	/**
	 * Returns the questions for which one non-default answer changes the design, size or
	 * entry point, or rules out both designs.
	 */
	public Set<String> deciding() {
		return this.deciding.get();
	}

	private Set<String> findDeciding() {
		List<Object> usual = shape(Map.of());
		return questionnaire().questions()
			.stream()
			.filter((question) -> question.options()
				.stream()
				.anyMatch((option) -> !shape(Map.of(question.id(), option.id())).equals(usual)))
			.map(Question::id)
			.collect(Collectors.toUnmodifiableSet());
	}

	private List<Object> shape(Map<String, String> answers) {
		Advice advice = this.ruleBook.advise(Answers.of(questionnaire(), answers));
		return (advice.design() == null) ? List.of() : List.of(advice.design(),
				advice.settings().value(Footprint.CHOICE), advice.settings().value(ClientAccess.CHOICE));
	}

	/**
	 * Evaluates raw answers and plans the cluster for a raw inventory. Missing inventory
	 * fields use their default values. A running cluster keeps its layout.
	 * @throws dev.pghaadvisor.questionnaire.InvalidAnswersException if an answer is
	 * unknown
	 * @throws dev.pghaadvisor.plan.inventory.InvalidInventoryException if the inventory
	 * is invalid
	 */
	public Recommendation consult(Map<String, String> answers, Map<String, ?> inventory) {
		Sizing sizing = Sizing.of(this.ruleBook, Answers.of(questionnaire(), answers), inventory);
		Advice advice = sizing.advice();
		if (advice.design() == null) {
			return new Recommendation(advice, counterfactuals(advice), null, List.of(), List.of(), advice.warnings(),
					List.of(), (requirement) -> Optional.empty());
		}
		return recommend(sizing.plan(), sizing.notices());
	}

	/** Returns a copy with all names and addresses replaced by example values. */
	public Recommendation withExampleAddresses(Recommendation recommendation) {
		ClusterPlan plan = recommendation.plan();
		if (plan == null) {
			return recommendation;
		}
		List<Finding> notices = new ArrayList<>(recommendation.warnings());
		notices.removeAll(PlanWarnings.of(this.ruleBook, plan));
		// After its first sentence, a notice about the layout lists the hosts.
		notices
			.replaceAll(
					(one) -> new Finding(one.rule(),
							new Effect.Warn(one.message().replaceFirst("(?<=[.]) .*", ""), one.change(),
									one.effect().harm(), one.effect().fix()),
							one.answers(), one.because(), one.sources()));
		return recommend(
				Components.plan(plan.advice(), plan.shape(), plan.inventory().withExampleAddresses(plan.shape())),
				notices);
	}

	private Recommendation recommend(ClusterPlan plan, List<Finding> notices) {
		Advice advice = plan.advice();
		Settings others = this.ruleBook.settings(advice.answers(), plan.shape().design().other());
		return new Recommendation(advice, counterfactuals(advice), plan, designForecasts(plan, others),
				SizeOptions.of(plan, others),
				Stream.concat(notices.stream(), PlanWarnings.of(this.ruleBook, plan).stream()).toList(),
				Requirements.of(plan), new Remedies(this.ruleBook, plan)::of);
	}

	/** If the design is already fixed, different answers can't change it. */
	private List<Counterfactual> counterfactuals(Advice advice) {
		return advice.given().isPresent() ? List.of() : this.ruleBook.counterfactuals(advice.answers());
	}

	/**
	 * Returns the plan's forecasts, followed by the other design's if the answers allow
	 * that design.
	 */
	private List<DesignForecast> designForecasts(ClusterPlan plan, Settings others) {
		DesignForecast own = this.measurements.designForecast(ClusterFacts.of(plan), plan.balancer());
		Design other = plan.shape().design().other();
		return (plan.shape().single() || others.value(Footprint.CHOICE).design() != other) ? List.of(own)
				: List.of(own, otherDesign(other, others, plan));
	}

	/** Forecasts outages for the design that is not recommended. */
	private DesignForecast otherDesign(Design other, Settings settings, ClusterPlan plan) {
		Shape ruled = Shape.of(other, settings);
		Shape shape = plan.shape().hasExistingEtcd() ? ruled.with(new Nodes(OwnLayout.withoutEtcd(ruled.nodes(), 0)))
				: ruled;

		Balancer balancer = shape.entry().balanced() ? settings.value(Balancer.CHOICE).orElse(null) : null;
		return this.measurements
			.designForecast(ClusterFacts.of(shape, PatroniTimers.of(settings), Synchronous.of(settings),
					settings.value(PostgresSettings.REPLICATION_TIMEOUT), plan.inventory().probes()), balancer);
	}

}
