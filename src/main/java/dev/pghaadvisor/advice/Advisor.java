package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.Forecast;
import dev.pghaadvisor.forecast.Forecasts;
import dev.pghaadvisor.forecast.Shortfalls;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.evidence.Timers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.Probes;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Counterfactual;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.Settings;
import org.jspecify.annotations.Nullable;

/** Evaluates answers, plans the cluster and forecasts its outages. */
public final class Advisor {

	private final RuleBook ruleBook;

	private final DatedMeasurements measurements;

	/**
	 * Creates an advisor with the given rules.
	 * @param ruleBook the rules to apply
	 * @param measurements all lab recordings, including those made with earlier versions
	 * of the generated files
	 */
	public Advisor(RuleBook ruleBook, Measurements measurements) {
		this.ruleBook = ruleBook;
		this.measurements = DatedMeasurements.of(measurements, ruleBook);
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

	public RuleBook ruleBook() {
		return this.ruleBook;
	}

	/**
	 * Returns the questions for which one non-default answer changes the design, size or
	 * entry point, or rules out both designs.
	 */
	public Set<String> deciding() {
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
		Advice today = this.ruleBook.advise(Answers.of(questionnaire(), answers));
		Optional<EarlierEntryPoint> kept = EarlierEntryPoint.of(today, inventory);
		Sizing sizing = Sizing.of(this.ruleBook,
				kept.map((entry) -> this.ruleBook.advise(today.answers().with(entry.answer()))).orElse(today),
				inventory);
		Advice advice = sizing.advice();
		Design design = advice.design();
		if (design == null) {
			return new Recommendation(advice, this.ruleBook.counterfactuals(advice.answers()), null, List.of(),
					List.of(), advice.warnings());
		}
		// A running cluster keeps the hardware that its files were tuned for.
		boolean suggest = today.answers().derive() != Derive.NONE && Built.read(inventory) == null;
		ClusterPlan plan = Components.plan(advice, Inventory.parse(Shape.of(advice),
				suggest ? Components.hardware(advice).into(sizing.inventory()) : sizing.inventory()));
		List<DesignForecast> designForecasts = new ArrayList<>();
		List<Forecast> forecasts = Forecasts.of(plan);
		designForecasts.add(this.measurements.designForecast(plan.shape(), Timers.of(plan), plan.synchronous().strict(),
				forecasts));
		Design other = design.other();
		Settings others = this.ruleBook.settings(advice.answers(), other);
		if (others.value(Footprint.CHOICE).design() == other) {
			designForecasts.add(otherDesign(other, others, plan.inventory().probes()));
		}
		List<Finding> warnings = new ArrayList<>(sizing.notices());
		kept.ifPresent((entry) -> warnings.add(entry.notice()));
		warnings.addAll(advice.warnings());
		plan.parts().forEach((part) -> warnings.addAll(part.concerns(plan)));
		warnings.addAll(Shortfalls.of(plan, forecasts));
		// If the design is already fixed, different answers can't change it.
		List<Counterfactual> changes = advice.given().isPresent() ? List.of()
				: this.ruleBook.counterfactuals(advice.answers());
		return new Recommendation(advice, changes, plan, designForecasts,
				SizeOptions.of(advice, others, plan.inventory().probes()), warnings);
	}

	/** Forecasts outages for the design that is not recommended. */
	private DesignForecast otherDesign(Design other, Settings settings, @Nullable Probes probes) {
		Shape shape = Shape.of(other, settings);
		PatroniTimers patroni = PatroniTimers.of(settings);
		Synchronous synchronous = Synchronous.of(settings);
		Balancer balancer = shape.entry().balanced() ? settings.value(Balancer.CHOICE).orElse(null) : null;
		return this.measurements.designForecast(shape, Timers.of(patroni, synchronous, balancer, probes),
				synchronous.strict(), Forecasts.of(shape, settings, probes));
	}

}
