package dev.pghaadvisor.forecast;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.CurrentFigures;
import dev.pghaadvisor.forecast.evidence.DesignTable;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.rules.Preset;
import dev.pghaadvisor.text.Message;

/**
 * Writes the tables of the manual from the recordings.
 */
final class EvidenceDocument {

	private final CurrentFigures figures;

	EvidenceDocument(Advisor advisor) {
		this.figures = CurrentFigures.of(advisor);
	}

	/** One row per preset cluster, with the range of each failure. */
	String headline() {
		List<Scenario> scenarios = this.figures.headline();
		return table("| write outage | " + join(scenarios.stream().map((each) -> each.title().english()), " | ") + " |",
				this.figures.clusters()
					.stream()
					.filter((one) -> one.defaults() || !one.presets().isEmpty())
					.map((one) -> List.of(answers(one),
							join(scenarios.stream()
								.map((scenario) -> one.evidence()
									.drill(scenario)
									.map((drill) -> one.evidence().outages().get(scenario).words()
											+ ((drill.failedRuns() == 0) ? "" : ", " + drill.failedRuns() + " failed"))
									.orElse("not run")), " | "))));
	}

	private static String answers(CurrentFigures.Cluster cluster) {
		return join(Stream.concat(Stream.of("Default answers").filter((any) -> cluster.defaults()),
				cluster.presets().stream().map(Preset::title)), ", ")
				+ (cluster.earlierFiles() ? " (earlier files)" : "");
	}

	/** One failure, with and without HAProxy. */
	static String designs(DesignTable table) {
		return table(
				"| " + table.failure().title() + " | "
						+ join(table.setups().stream().map((setup) -> Message.of("setup." + setup.id()).english()),
								" | ")
						+ " |",
				table.rows()
					.stream()
					.map((row) -> Stream.concat(Stream.of(row.title()), row.cells().stream())
						.map(Message::english)
						.toList()));
	}

	private static String table(String head, Stream<List<String>> rows) {
		return head + "\n" + head.replaceAll("[^|]+", "---") + "\n"
				+ join(rows.map((cells) -> "| " + String.join(" | ", cells) + " |\n"), "");
	}

	private static String join(Stream<String> parts, String between) {
		return parts.collect(Collectors.joining(between));
	}

}
