package dev.pghaadvisor.advice;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.ClusterFacts;
import dev.pghaadvisor.forecast.Forecasts;
import dev.pghaadvisor.forecast.Shortfalls;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.plan.BrokenInvariantException;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.Probes;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Counterfactual;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.RuleFileException;
import dev.pghaadvisor.rules.Settings;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/** Evaluates answers, plans the cluster and forecasts its outages. */
public final class Advisor {

	/** Names of the installer's playbooks, guides and programs. */
	private static final Pattern INSTALLER = Pattern.compile("[a-z][.]yml|[A-Z][.]md|pg-ha-");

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
			return new Recommendation(advice, counterfactuals(advice), null, List.of(), List.of(), advice.warnings());
		}
		ClusterPlan plan = plan(advice, sizing.shape(), Inventory.parse(sizing.shape(), sizing.inventory()));
		Settings others = this.ruleBook.settings(advice.answers(), plan.shape().design().other());
		return new Recommendation(advice, counterfactuals(advice), plan, designForecasts(plan, others),
				SizeOptions.of(advice, plan.shape(), others, plan.inventory().probes()), warnings(sizing, plan));
	}

	/** The tuning never breaks an invariant, but the user's own settings can. */
	private static ClusterPlan plan(Advice advice, Shape shape, Inventory inventory) {
		try {
			return Components.plan(advice, shape, inventory);
		}
		catch (BrokenInvariantException ex) {
			if (inventory.ownSettings().isEmpty()) {
				throw ex;
			}
			throw new InvalidInventoryException(ex.broken()
				.stream()
				.map((broken) -> new InputError(InventoryFields.POSTGRESQL_SETTINGS.id(),
						"These settings don't fit the cluster: " + broken.substring(broken.indexOf(": ") + 2),
						List.of("other values, or the hosts' real sizes")))
				.toList());
		}
	}

	/** If the design is already fixed, different answers can't change it. */
	private List<Counterfactual> counterfactuals(Advice advice) {
		return advice.given().isPresent() ? List.of() : this.ruleBook.counterfactuals(advice.answers());
	}

	/**
	 * Rules see neither the inventory, which can name an existing etcd, nor that a bundle
	 * has only config files.
	 */
	private static boolean applies(Finding finding, Shape shape) {
		if (shape.platform().installed() || finding.answers().containsKey("platform")) {
			return !(shape.hasExistingEtcd() && finding.rule().equals("existing-etcd-by-hand"));
		}
		return !INSTALLER.matcher(finding.change() + " " + finding.because()).find() && finding.answers()
			.entrySet()
			.stream()
			.noneMatch((answer) -> answer.getKey().matches("backups|pooler|monitoring")
					&& !answer.getValue().matches("none|own"));
	}

	private static List<Finding> warnings(Sizing sizing, ClusterPlan plan) {
		List<Finding> warnings = new ArrayList<>(sizing.notices());
		plan.advice().warnings().stream().filter((finding) -> applies(finding, plan.shape())).forEach(warnings::add);
		plan.parts().forEach((part) -> warnings.addAll(part.concerns(plan)));
		warnings.addAll(Shortfalls.of(plan, Forecasts.of(plan)));
		return warnings;
	}

	/**
	 * Returns the plan's forecasts, followed by the other design's if the answers allow
	 * that design.
	 */
	private List<DesignForecast> designForecasts(ClusterPlan plan, Settings others) {
		DesignForecast own = this.measurements.designForecast(ClusterFacts.of(plan), plan.balancer());
		Design other = plan.shape().design().other();
		return (plan.shape().single() || others.value(Footprint.CHOICE).design() != other) ? List.of(own)
				: List.of(own, otherDesign(other, others, plan.inventory().probes()));
	}

	/** Forecasts outages for the design that is not recommended. */
	private DesignForecast otherDesign(Design other, Settings settings, @Nullable Probes probes) {
		Shape shape = Shape.of(other, settings);

		Balancer balancer = shape.entry().balanced() ? settings.value(Balancer.CHOICE).orElse(null) : null;
		return this.measurements.designForecast(ClusterFacts.of(shape, PatroniTimers.of(settings),
				Synchronous.of(settings), settings.value(PostgresSettings.REPLICATION_TIMEOUT), probes), balancer);
	}

}
