package dev.pghaadvisor.advice;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import dev.pghaadvisor.forecast.Scenario;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.EvidenceTable;
import dev.pghaadvisor.forecast.evidence.Timers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.rules.Preset;

/**
 * The outages that the lab measured with today's files.
 *
 * @param clusters the recorded clusters, in the order of the presets, with changed files
 * last
 */
public record CurrentFigures(List<Cluster> clusters) {

	public CurrentFigures {
		clusters = List.copyOf(clusters);
	}

	/**
	 * A current recording.
	 *
	 * @param defaults whether the default answers lead to this layout and these timers
	 * @param presets the presets that do
	 */
	public record Cluster(EvidenceTable table, Evidence evidence, boolean defaults, List<Preset> presets) {

		public Cluster {
			presets = List.copyOf(presets);
		}

	}

	public static CurrentFigures of(Advisor advisor) {
		List<Preset> presets = advisor.ruleBook().presets();
		Predicate<Evidence> usual = recordingOf(advisor, Map.of());
		Map<Preset, Predicate<Evidence>> recorded = presets.stream()
			.collect(Collectors.toMap(Function.identity(), (preset) -> recordingOf(advisor, preset.answers())));
		return new CurrentFigures(advisor.measurements()
			.files()
			.entrySet()
			.stream()
			.filter((file) -> !advisor.withEarlierFiles(file.getValue()))
			.map((file) -> new Cluster(EvidenceTable.of(file.getKey(), file.getValue()), file.getValue(),
					usual.test(file.getValue()),
					presets.stream()
						.filter((preset) -> recorded.getOrDefault(preset, (any) -> false).test(file.getValue()))
						.toList()))
			.sorted(Comparator.comparing((Cluster one) -> !one.evidence().asShipped())
				.thenComparing((one) -> !one.defaults())
				.thenComparing((one) -> one.presets().stream().mapToInt(presets::indexOf).min().orElse(presets.size())))
			.toList());
	}

	private static Predicate<Evidence> recordingOf(Advisor advisor, Map<String, String> answers) {
		ClusterPlan plan = advisor.consult(answers, Map.of()).plan();
		return (evidence) -> plan != null && evidence.isOf(plan.shape().withoutAddOns(), Timers.of(plan));
	}

	/** The failures that at least one of the clusters went through. */
	public List<Scenario> scenarios() {
		return Arrays.stream(Scenario.values())
			.filter((scenario) -> this.clusters.stream().anyMatch((one) -> one.evidence().drill(scenario).isPresent()))
			.sorted(Comparator.comparing((scenario) -> scenario != Scenario.LEADER_POWEROFF))
			.toList();
	}

}
