package dev.pghaadvisor.advice;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import dev.pghaadvisor.advice.intent.ImpliedAnswers;
import dev.pghaadvisor.advice.intent.ParsedRequest;
import dev.pghaadvisor.advice.layout.Candidate;
import dev.pghaadvisor.advice.planner.Planner;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.rules.RuleBook;

import org.springframework.util.ConcurrentLruCache;

/**
 * Plans clusters as {@link Advisor#evaluate} does, without their files. The
 * recommendation, its details, its zips and its shared report all compare the same
 * clusters, so the latest ones are kept.
 */
final class Trials {

	/** A report with several missed requirements compares about 50 clusters. */
	private static final int KEPT = 300;

	private final RuleBook book;

	private final Effort effort;

	private final ConcurrentLruCache<NewCluster, Optional<Candidate>> kept = new ConcurrentLruCache<>(KEPT, this::plan);

	/**
	 * @param sizes the design and the sizes, but no name or address
	 */
	private record NewCluster(Map<String, String> asked, boolean recorded, Map<String, ?> sizes) {
	}

	Trials(RuleBook book, Effort effort) {
		this.book = book;
		this.effort = effort;
	}

	/** Returns empty if no cluster fits. */
	Optional<Candidate> ofNewCluster(Map<String, String> asked, boolean recorded, Map<String, ?> sizes) {
		return this.kept.get(new NewCluster(Map.copyOf(asked), recorded, Map.copyOf(sizes)));
	}

	/** The answers of a kept layout already have the implied ones. */
	Optional<Candidate> ofKeptLayout(Answers answers, Map<String, ?> layout) {
		return plan(() -> ParsedRequest.of(answers, InventoryRequest.of(layout)));
	}

	private Optional<Candidate> plan(NewCluster cluster) {
		Questionnaire questionnaire = this.book.questionnaire();
		Answers answers = cluster.recorded() ? Answers.recorded(questionnaire, cluster.asked())
				: Answers.of(questionnaire, cluster.asked());
		return plan(() -> ImpliedAnswers.addTo(ParsedRequest.of(answers, InventoryRequest.of(cluster.sizes()))));
	}

	private Optional<Candidate> plan(Supplier<ParsedRequest> request) {
		this.effort.remedyTrials().increment();
		try {
			return new Planner(this.book, request.get()).trial();
		}
		catch (InvalidInventoryException _) {
			return Optional.empty();
		}
	}

}
