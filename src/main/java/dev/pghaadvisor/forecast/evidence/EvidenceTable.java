package dev.pghaadvisor.forecast.evidence;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.Messages;

/**
 * An evidence file formatted for display.
 *
 * @param name the file's name without its extension
 * @param title a description of the tested cluster
 * @param facts answers and versions, as name-value pairs
 * @param rows one row per scenario
 */
public record EvidenceTable(String name, String title, List<Fact> facts, List<Row> rows) {

	/** The columns after the scenario, in the order of {@link Row#cells}. */
	public static final List<String> COLUMNS = Stream
		.of("evidence.name.forecast", "evidence.name.runs", "evidence.name.median", "evidence.name.read-only",
				"evidence.name.hang", "evidence.name.lost", "evidence.name.vip", "evidence.name.writable",
				"evidence.name.back")
		.map(Messages::text)
		.toList();

	/** Explains the terms in the tables. */
	public static final List<Fact> LEGEND = List.of(new Fact("transaction", Messages.text("evidence.term.transaction")),
			new Fact("pool", Messages.text("evidence.term.pool", Math.round(Forecasts.POOL_BACK_OFF))),
			new Fact("reader", Messages.text("evidence.term.reader")),
			new Fact(Messages.text("evidence.name.outage"), Messages.text("evidence.term.outage")),
			new Fact(Messages.text("evidence.name.read-only"), Messages.text("evidence.term.read-only")),
			new Fact(Messages.text("evidence.name.hang"), Messages.text("evidence.term.hang")),
			new Fact(Messages.text("evidence.name.lost"), Messages.text("evidence.term.lost")),
			new Fact(Messages.text("evidence.name.vip"), Messages.text("evidence.term.vip-holders")),
			new Fact(Messages.text("evidence.name.writable"), Messages.text("evidence.term.writable")),
			new Fact(Messages.text("evidence.name.back"), Messages.text("evidence.term.back")));

	public EvidenceTable {
		facts = List.copyOf(facts);
		rows = List.copyOf(rows);
	}

	/** A name and its value. */
	public record Fact(String name, String value) {

	}

	/**
	 * Results of one drill.
	 *
	 * @param scenario the scenario's title
	 * @param cells the cells in the order of {@link EvidenceTable#COLUMNS}, each with one
	 * or more lines
	 * @param failedRuns a summary of the failed runs, or empty if all checks passed
	 * @param broken the failed checks
	 * @param exceededForecast whether a run took longer than the row's worst case
	 */
	public record Row(String scenario, List<List<String>> cells, String failedRuns, List<String> broken,
			boolean exceededForecast) {

		public Row {
			cells = List.copyOf(cells);
			broken = List.copyOf(broken);
		}

	}

	/** Builds the table for an evidence file. */
	public static EvidenceTable of(String file, Evidence evidence) {
		String title = title(evidence.shape()) + ", " + evidence.timers().words();
		title = evidence.isUnencrypted() ? Messages.text("proof.without-tls", title) : title;
		return new EvidenceTable(name(file),
				evidence.asShipped() ? title
						: Messages.text("proof.changed-files", title, beginning(evidence.altered())),
				facts(file, evidence),
				evidence.drills()
					.stream()
					.map(DrillSummary::new)
					.map((drill) -> row(drill, evidence.asShipped()))
					.toList());
	}

	/**
	 * Returns the first clause of the note about changed files. The clause keeps table
	 * titles distinct.
	 */
	private static String beginning(String altered) {
		return altered.split("[,.:] |[.]$", 2)[0];
	}

	/** A short title such as "simple-3 on Debian 13, three sites". */
	static String title(Shape shape) {
		String title = Message.of("proof.cluster", shape.size(), shape.platform().title()).english();
		title = (shape.placement() == Placement.THREE_SITES) ? Messages.text("proof.three-sites", title) : title;
		if (shape.entry() == ClientAccess.KEEPALIVED) {
			return title;
		}
		return Messages.text(shape.entry().balanced() ? "proof.simulated-entry" : "proof.entry", title,
				shape.entry().title());
	}

	private static List<Fact> facts(String file, Evidence evidence) {
		Timers timers = evidence.timers();
		List<Fact> facts = new ArrayList<>();
		facts.add(new Fact(Messages.text("evidence.name.answers"),
				evidence.options().isEmpty() ? Messages.text("loss.none")
						: evidence.options()
							.entrySet()
							.stream()
							.map((option) -> option.getKey() + "=" + option.getValue())
							.collect(Collectors.joining(", "))));
		if (!evidence.asShipped()) {
			facts.add(new Fact(Messages.text("evidence.name.changed"), evidence.altered()));
		}
		if (!evidence.load().isEmpty()) {
			facts.add(new Fact(Messages.text("evidence.name.load"), evidence.load()));
		}
		facts.add(new Fact(Messages.text("evidence.name.timers"),
				"ttl %d s, loop_wait %d s, retry_timeout %d s, primary_start_timeout %d s".formatted(timers.ttl(),
						timers.loopWait(), timers.retryTimeout(), timers.primaryStartTimeout())));
		facts.add(new Fact(Messages.text("evidence.name.commits"),
				Messages.text(!timers.synchronousMode() ? "commits.dont-wait"
						: (timers.synchronousNodeCount() == 1) ? "commits.wait" : "commits.wait-for-two")));
		if (timers.played()) {
			facts
				.add(new Fact(Messages.text("evidence.name.entry"), Messages.text("proof.simulator", timers.probes())));
		}
		facts.add(new Fact(Messages.text("evidence.name.versions"), evidence.programs()));
		facts.add(new Fact(Messages.text("evidence.name.recorded"),
				Messages.text(evidence.model().equals(Forecasts.MODEL) ? "proof.model" : "proof.earlier-model",
						evidence.recorded().toString(), evidence.model(), Forecasts.MODEL)));
		facts.add(new Fact(Messages.text("evidence.name.all-runs"), "src/main/resources/evidence/" + file));
		return facts;
	}

	/**
	 * The stored forecast is that of the generated files, so it doesn't apply to changed
	 * ones.
	 */
	private static Row row(DrillSummary drill, boolean asShipped) {
		Evidence.Expected forecast = drill.drill().forecast();
		String runs = String.valueOf(drill.runs());
		int repeated = drill.drill().repeatedForStalls();
		return new Row(
				drill.scenario().title().english(), List.of(
						List.of(!asShipped ? "–"
								: drill
									.sinceRepair(String.format(Locale.ROOT, "%.1f / %.1f / %.1f s", forecast.best(),
											forecast.expected(), forecast.worst()))
									.toString()),
						(repeated == 0) ? List.of(runs) : List.of(runs, Messages.text("proof.repeated", repeated)),
						drill.clients().stream().map((client) -> client + " " + drill.outage(client)).toList(),
						List.of((drill.readOnlyErrors() == 0) ? "0"
								: (drill.readOnlySeconds() < 1) ? Messages.text("outage.under-a-second")
										: seconds(drill.readOnlySeconds())),
						List.of(seconds(drill.longestHangSeconds())), List.of(String.valueOf(drill.lostWrites())),
						List.of(String.valueOf(drill.vipHoldersAtOnce())),
						List.of(seconds(drill.twoWritableLeadersSeconds())), List.of(seconds(drill.rejoinedSeconds()))),
				(drill.failedRuns() == 0) ? ""
						: Message.of("proof.failed-runs", drill.failedRuns(), DrillSummary.runs(drill.runs()))
							.english(),
				drill.broken(), asShipped && drill.exceededForecast());
	}

	private static String seconds(double value) {
		return String.format(Locale.ROOT, "%.1f s", value);
	}

	/** Name of a file's table, also used as its anchor. */
	static String name(String file) {
		return file.replaceFirst("\\.json$", "");
	}

}
