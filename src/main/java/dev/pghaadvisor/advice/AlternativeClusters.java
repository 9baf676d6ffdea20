package dev.pghaadvisor.advice;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.layout.Candidate;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.availability.TypedAssumptions;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.AskedCluster;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.questionnaire.Answers;

/** The clusters that one request would get with other answers or another layout. */
final class AlternativeClusters {

	private final Trials trials;

	private final ClusterPlan plan;

	private final TypedAssumptions typed;

	private final Map<List<Object>, Optional<Candidate>> tried = new ConcurrentHashMap<>();

	AlternativeClusters(Trials trials, Assessment cluster) {
		this.trials = trials;
		this.plan = cluster.plan();
		this.typed = cluster.typed();
	}

	/**
	 * Returns empty if no cluster fits.
	 * @param cluster a layout to keep, or a new cluster, which is what a link with the
	 * changed answers shows
	 */
	Optional<Candidate> of(Map<String, String> change, AskedCluster cluster) {
		return this.tried.computeIfAbsent(List.of(Map.copyOf(change), cluster), (key) -> {
			Answers answers = this.plan.advice().answers();
			Map<String, String> asked = answers.given();
			asked.putAll(change);
			Map<String, Object> inventory = new HashMap<>(cluster.toMap());
			Stream.of(InventoryFields.DATABASE_SIZE_GB, InventoryFields.BACKUP_LINK_MBIT)
				.forEach((field) -> this.plan.inventory()
					.find(field)
					.ifPresent((value) -> inventory.put(field.id(), value)));
			Optional<Candidate> trial = cluster.isRecorded()
					? this.trials.ofKeptLayout(answers.knowing(Map.of()).with(change), inventory)
					: this.trials.ofNewCluster(asked, answers.isRecorded(), inventory);
			return trial.map((one) -> one.assuming(this.typed));
		});
	}

}
