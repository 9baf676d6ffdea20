package dev.pghaadvisor.advice;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import dev.pghaadvisor.advice.intent.ImpliedAnswers;
import dev.pghaadvisor.advice.intent.ParsedRequest;
import dev.pghaadvisor.advice.layout.Layout;
import dev.pghaadvisor.advice.layout.LayoutNotices;
import dev.pghaadvisor.advice.planner.PlanBuilder;
import dev.pghaadvisor.advice.planner.Planner;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.availability.TypedAssumptions;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.RoleSubnets;
import dev.pghaadvisor.plan.inventory.AskedCluster;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.RuleFileException;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/** Evaluates answers, plans the cluster and forecasts its outages. */
public final class Advisor {

	private final RuleBook ruleBook;

	private final DatedMeasurements measurements;

	private final Effort effort = new Effort(new LongAdder(), new LongAdder());

	private final Trials trials;

	private final Supplier<Set<String>> deciding = SingletonSupplier.of(this::findDeciding);

	/**
	 * Creates an advisor with the given rules.
	 * @param ruleBook the rules to apply
	 * @param measurements all lab recordings, including those made with earlier versions
	 * of the generated files
	 */
	public Advisor(RuleBook ruleBook, Measurements measurements) {
		this.ruleBook = ruleBook;
		this.trials = new Trials(ruleBook, this.effort);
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

	/** Judges a cluster that is already planned. */
	public Evaluation evaluate(ClusterPlan plan) {
		return Evaluation.of(this.ruleBook, Assessment.of(plan), List.of(), Map.of());
	}

	public Effort effort() {
		return this.effort;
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
		Advice advice = this.ruleBook.advise(Answers.recorded(questionnaire(), answers));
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
	public Evaluation evaluate(Map<String, String> answers, Map<String, ?> inventory) {
		return evaluate(ParsedRequest.of(Answers.of(questionnaire(), answers), InventoryRequest.of(inventory)));
	}

	/** Every request arrives here, once it has been read. */
	public Evaluation evaluate(ParsedRequest asked) {
		this.effort.evaluations().increment();
		ParsedRequest intent = ImpliedAnswers.addTo(asked);
		Optional<Layout> layout = new Planner(this.ruleBook, intent).layout();
		if (layout.isEmpty()) {
			return Evaluation.blocked(this.ruleBook.advise(intent.answers()));
		}
		PlanBuilder builder = new PlanBuilder(intent, layout.get());
		ClusterPlan plan = builder.plan();
		if (!intent.layout().cluster().isRecorded()) {
			RoleSubnets.requireEffective(plan);
		}
		return Evaluation.of(this.ruleBook, Assessment.of(plan), builder.notices(plan), layout.get().causes());
	}

	/** Like {@link #evaluate}, with an explanation that is calculated on demand. */
	public Recommendation consult(Map<String, String> answers, Map<String, ?> inventory) {
		return consult(ParsedRequest.of(Answers.of(questionnaire(), answers), InventoryRequest.of(inventory)));
	}

	public Recommendation consult(ParsedRequest asked) {
		return explain(evaluate(asked), asked.layout().cluster());
	}

	/**
	 * Judges the same cluster with the user's assumptions, which never choose a layout.
	 */
	public Recommendation assuming(Recommendation recommendation, TypedAssumptions typed) {
		Assessment cluster = recommendation.assessment();
		return (cluster == null || cluster.typed().equals(typed)) ? recommendation
				: explain(recommendation.evaluation().withCluster(this.ruleBook, cluster.assuming(typed)),
						recommendation.explanation().asked());
	}

	private Recommendation explain(Evaluation evaluation, AskedCluster asked) {
		return new Recommendation(evaluation,
				new Explanation(this.ruleBook, this.measurements, evaluation, evaluation, asked, this.trials));
	}

	/**
	 * Returns the same cluster for a kind of download, with the verdicts and forecasts
	 * that hold for its files.
	 * @throws ScriptZip.RefusedException if config files alone can't build the cluster
	 */
	public Recommendation withFiles(Recommendation recommendation, BundleKind files) {
		ClusterPlan plan = recommendation.plan();
		if (files != BundleKind.CONFIGS || plan == null || !plan.shape().platform().installed()) {
			return recommendation;
		}
		ScriptZip.refusal(plan).ifPresent((reason) -> {
			throw new ScriptZip.RefusedException(reason);
		});
		Evaluation small = recommendation.evaluation()
			.withCluster(this.ruleBook, recommendation.assess(ScriptZip.plan(plan)));
		return new Recommendation(small, new Explanation(this.ruleBook, this.measurements, small,
				recommendation.evaluation(), recommendation.explanation().asked(), this.trials));
	}

	/** Returns a copy with all names and addresses replaced by example values. */
	public Recommendation withExampleAddresses(Recommendation recommendation) {
		ClusterPlan plan = recommendation.plan();
		if (plan == null) {
			return recommendation;
		}
		return explain(Evaluation.of(this.ruleBook,
				recommendation.assess(Components.plan(plan.advice(), plan.shape(),
						plan.inventory().withExampleAddresses(plan.shape()))),
				recommendation.evaluation().notices().stream().map(LayoutNotices::anonymous).toList(),
				recommendation.evaluation().causes()), recommendation.explanation().asked());
	}

}
