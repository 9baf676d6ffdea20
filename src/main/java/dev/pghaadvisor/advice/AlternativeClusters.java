package dev.pghaadvisor.advice;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.intent.ImpliedAnswers;
import dev.pghaadvisor.advice.intent.ParsedRequest;
import dev.pghaadvisor.advice.layout.Candidate;
import dev.pghaadvisor.advice.planner.Planner;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.availability.TypedAssumptions;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.AskedCluster;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.rules.RuleBook;

/** The clusters that one request would get with other answers or another layout. */
final class AlternativeClusters {

	private final RuleBook book;

	private final ClusterPlan plan;

	private final TypedAssumptions typed;

	private final Effort effort;

	private final Map<List<Object>, Optional<Candidate>> tried = new ConcurrentHashMap<>();

	AlternativeClusters(RuleBook book, Assessment cluster, Effort effort) {
		this.book = book;
		this.plan = cluster.plan();
		this.typed = cluster.typed();
		this.effort = effort;
	}

	/**
	 * Returns empty if no cluster fits.
	 * @param cluster a layout to keep, or a new cluster, which is what a link with the
	 * changed answers shows
	 */
	Optional<Candidate> of(Map<String, String> change, AskedCluster cluster) {
		return this.tried.computeIfAbsent(List.of(Map.copyOf(change), cluster), (key) -> {
			this.effort.remedyTrials().increment();
			Answers answers = this.plan.advice().answers();
			Map<String, String> asked = answers.given();
			asked.putAll(change);
			Map<String, Object> inventory = new HashMap<>(cluster.toMap());
			Stream.of(InventoryFields.DATABASE_SIZE_GB, InventoryFields.BACKUP_LINK_MBIT)
				.forEach((field) -> this.plan.inventory()
					.find(field)
					.ifPresent((value) -> inventory.put(field.id(), value)));
			// The answers of a kept layout already have the implied ones.
			Optional<Candidate> trial = cluster.isRecorded() ? plan(this.book,
					() -> ParsedRequest.of(answers.knowing(Map.of()).with(change), InventoryRequest.of(inventory)))
					: plan(this.book, read(asked), inventory);
			return trial.map((one) -> one.assuming(this.typed));
		});
	}

	private Answers read(Map<String, String> asked) {
		Questionnaire questionnaire = this.book.questionnaire();
		return this.plan.advice().answers().isRecorded() ? Answers.recorded(questionnaire, asked)
				: Answers.of(questionnaire, asked);
	}

	/** Plans a request as {@link Advisor#evaluate} does, without its files. */
	static Optional<Candidate> plan(RuleBook book, Answers answers, Map<String, ?> inventory) {
		return plan(book, () -> ImpliedAnswers.addTo(ParsedRequest.of(answers, InventoryRequest.of(inventory))));
	}

	private static Optional<Candidate> plan(RuleBook book, Supplier<ParsedRequest> intent) {
		try {
			return new Planner(book, intent.get()).trial();
		}
		catch (InvalidInventoryException ex) {
			return Optional.empty();
		}
	}

}
