package dev.pghaadvisor.forecast;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.CurrentFigures;
import dev.pghaadvisor.forecast.evidence.DrillSummary;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.lab.record.EvidenceFolders;
import dev.pghaadvisor.rules.Preset;

/**
 * Writes the tables of {@code docs/evidence.md} and of the README from the recordings.
 */
final class EvidenceDocument {

	private final CurrentFigures figures;

	EvidenceDocument(Advisor advisor) {
		this.figures = CurrentFigures.of(advisor);
	}

	/** One row per preset cluster, with the range of each failure. */
	String headline() {
		List<Scenario> scenarios = this.figures.headline();
		return table("| write outage | " + join(scenarios.stream().map(Scenario::title), " | ") + " |",
				this.figures.clusters()
					.stream()
					.filter((one) -> one.defaults() || !one.presets().isEmpty())
					.map((one) -> List.of(answers(one),
							join(scenarios.stream()
								.map((scenario) -> one.evidence()
									.drill(scenario)
									.map((drill) -> drill.outageRange() + ((drill.failedRuns() == 0) ? ""
											: ", [" + drill.failedRuns() + " failed](docs/evidence.md#outages)"))
									.orElse("not run")), " | "))));
	}

	String clusters() {
		return table("| cluster | setup | recorded | versions |",
				this.figures.clusters()
					.stream()
					.map((one) -> List.of(answers(one),
							one.evidence().asShipped()
									? one.table().title() + ", primary_start_timeout "
											+ one.evidence().timers().primaryStartTimeout() + " s"
									: one.evidence().shape().size() + ". " + one.evidence().altered(),
							one.evidence().recorded().toString(), one.evidence().programs())));
	}

	String outages() {
		return outages("failure", this.figures.headline());
	}

	String otherOutages() {
		return outages("other failure", this.figures.others());
	}

	private String outages(String heading, List<Scenario> scenarios) {
		return table("| " + heading
				+ " | cluster | forecast: best / expected / worst | new connections | connection pool | lost transactions | runs |",
				scenarios.stream()
					.flatMap((scenario) -> this.figures.clusters()
						.stream()
						.flatMap((one) -> one.evidence()
							.drill(scenario)
							.map((drill) -> List.of(
									scenario.title() + (drill.drill().unbounded() ? " (time after the repair)" : ""),
									answers(one), one.evidence().asShipped() ? forecast(drill) : "–",
									drill.outage(Run.TRANSACTION), drill.outage(Run.POOL),
									String.valueOf(drill.lostWrites()), runs(drill)))
							.stream())));
	}

	/** The experiments with changed files that aren't among the current figures. */
	String alternatives() throws IOException {
		return table("| change | cluster | failure | new connections | lost transactions | runs |",
				EvidenceFolders.read(EvidenceFolders.REJECTED)
					.values()
					.stream()
					.flatMap((evidence) -> evidence.drills()
						.stream()
						.map(DrillSummary::new)
						.map((drill) -> List.of(evidence.altered(), evidence.shape().id(), drill.scenario().title(),
								drill.outage(Run.TRANSACTION), String.valueOf(drill.lostWrites()), runs(drill)))));
	}

	private static String answers(CurrentFigures.Cluster cluster) {
		if (!cluster.evidence().asShipped()) {
			return cluster.evidence().altered().split("[.] ", 2)[0];
		}
		String names = join(Stream.concat(Stream.of("Default answers").filter((any) -> cluster.defaults()),
				cluster.presets().stream().map(Preset::title)), ", ");
		String size = cluster.evidence().shape().size();
		return names.isEmpty() ? size + ", " + cluster.evidence().timers().words() : names + " (" + size + ")";
	}

	private static String forecast(DrillSummary drill) {
		Evidence.Expected forecast = drill.drill().forecast();
		return String.format(Locale.ROOT, "%.1f / %.1f / %.1f s", forecast.best(), forecast.expected(),
				forecast.worst());
	}

	private static String runs(DrillSummary drill) {
		int repeated = drill.drill().repeatedForStalls();
		return drill.runs() + ((repeated == 0) ? "" : ", and " + repeated + " repeated after a stall")
				+ ((drill.failedRuns() == 0) ? ""
						: ", **" + drill.failedRuns() + " failed:** " + String.join(" ", drill.broken()));
	}

	private static String table(String head, Stream<List<String>> rows) {
		return head + "\n" + head.replaceAll("[^|]+", "---") + "\n"
				+ join(rows.map((cells) -> "| " + String.join(" | ", cells) + " |\n"), "");
	}

	private static String join(Stream<String> parts, String between) {
		return parts.collect(Collectors.joining(between));
	}

}
