package dev.pghaadvisor.advice;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import dev.pghaadvisor.forecast.evidence.DrillSummary;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.EvidenceTable;
import dev.pghaadvisor.forecast.evidence.Timers;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.rules.Preset;

/**
 * The outages that the lab measured with today's files. The defaults and each preset keep
 * their latest recording until there is such a one.
 *
 * @param clusters the recorded clusters, in the order of the presets, with changed files
 * last
 */
public record CurrentFigures(List<Cluster> clusters) {

	private static final List<Scenario> HEADLINE = List.of(Scenario.LEADER_POWEROFF, Scenario.POSTGRES_CRASH,
			Scenario.SWITCHOVER);

	public CurrentFigures {
		clusters = List.copyOf(clusters);
	}

	/**
	 * One recording.
	 *
	 * @param defaults whether the default answers lead to this layout and these timers
	 * @param presets the presets that do
	 * @param earlierFiles whether a file that affects failovers has changed since
	 */
	public record Cluster(EvidenceTable table, Evidence evidence, boolean defaults, List<Preset> presets,
			boolean earlierFiles) {

		public Cluster {
			presets = List.copyOf(presets);
		}

	}

	public static CurrentFigures of(Advisor advisor) {
		List<Preset> presets = advisor.ruleBook().presets();
		Predicate<Evidence> usual = recordingOf(advisor, Map.of());
		Map<Preset, Predicate<Evidence>> recorded = presets.stream()
			.collect(Collectors.toMap(Function.identity(), (preset) -> recordingOf(advisor, preset.answers())));
		Predicate<Evidence> offered = recorded.values()
			.stream()
			.reduce(usual, Predicate::or)
			.and((one) -> one.asShipped() && !one.load().isEmpty());
		return new CurrentFigures(advisor.measurements()
			.files()
			.entrySet()
			.stream()
			.filter((file) -> !advisor.withEarlierFiles(file.getValue()) || offered.test(file.getValue()))
			.map((file) -> new Cluster(EvidenceTable.of(file.getKey(), file.getValue()), file.getValue(),
					usual.test(file.getValue()),
					presets.stream()
						.filter((preset) -> recorded.getOrDefault(preset, (any) -> false).test(file.getValue()))
						.toList(),
					advisor.withEarlierFiles(file.getValue())))
			.sorted(Comparator.comparing((Cluster one) -> !one.evidence().asShipped())
				.thenComparing((one) -> !one.defaults())
				.thenComparing((one) -> one.presets().stream().mapToInt(presets::indexOf).min().orElse(presets.size())))
			.toList());
	}

	private static Predicate<Evidence> recordingOf(Advisor advisor, Map<String, String> answers) {
		ClusterPlan plan = advisor.evaluate(answers, Map.of()).plan();
		return (evidence) -> plan != null && evidence.isOf(plan.shape().withoutAddOns(), Timers.of(plan));
	}

	/** Of the failures that every preset is recorded with, those that were run. */
	public List<Scenario> headline() {
		return HEADLINE.stream().filter(this::wasRun).toList();
	}

	/** The other failures that at least one of the clusters went through. */
	public List<Scenario> others() {
		return Arrays.stream(Scenario.values()).filter((one) -> !HEADLINE.contains(one) && wasRun(one)).toList();
	}

	/** A drill that lost commits or failed a check. */
	public record Setback(EvidenceTable table, DrillSummary drill) {
	}

	/** The setbacks that the headline failures don't show. */
	public List<Setback> otherSetbacks() {
		return others().stream()
			.flatMap((scenario) -> this.clusters.stream()
				.flatMap((one) -> one.evidence()
					.drill(scenario)
					.map((drill) -> new Setback(one.table(), drill))
					.stream()))
			.filter((one) -> one.drill().lostWrites() > 0 || one.drill().failedRuns() > 0)
			.toList();
	}

	private boolean wasRun(Scenario scenario) {
		return this.clusters.stream().anyMatch((one) -> one.evidence().drill(scenario).isPresent());
	}

}
