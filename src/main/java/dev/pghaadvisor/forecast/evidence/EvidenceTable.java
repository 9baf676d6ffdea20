package dev.pghaadvisor.forecast.evidence;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;

/**
 * An evidence file formatted for display.
 *
 * @param name the file's name without its extension
 * @param title a description of the tested cluster
 * @param shortTitle the same with the size's id, for screen readers
 * @param facts answers and versions, as name-value pairs
 * @param rows one row per scenario
 */
public record EvidenceTable(String name, Message title, Message shortTitle, List<Fact> facts, List<Row> rows) {

	/** The columns after the scenario, in the order of {@link Row#cells}. */
	public static final List<Message> COLUMNS = Stream
		.of("evidence.name.forecast", "evidence.name.runs", "evidence.name.median", "evidence.name.read-only",
				"evidence.name.hang", "evidence.name.lost", "evidence.name.vip", "evidence.name.writable",
				"evidence.name.back")
		.map(Message::of)
		.toList();

	/** Explains the terms in the tables. */
	public static final List<Fact> LEGEND = List.of(
			new Fact(Message.of("evidence.name.transaction"), Message.of("evidence.term.transaction")),
			new Fact(Message.of("evidence.name.pool"),
					Message.of("evidence.term.pool", Math.round(Forecasts.POOL_BACK_OFF))),
			new Fact(Message.of("evidence.name.reader"), Message.of("evidence.term.reader")),
			new Fact(Message.of("evidence.name.outage"), Message.of("evidence.term.outage")),
			new Fact(Message.of("evidence.name.read-only"), Message.of("evidence.term.read-only")),
			new Fact(Message.of("evidence.name.hang"), Message.of("evidence.term.hang")),
			new Fact(Message.of("evidence.name.lost"), Message.of("evidence.term.lost")),
			new Fact(Message.of("evidence.name.vip"), Message.of("evidence.term.vip-holders")),
			new Fact(Message.of("evidence.name.writable"), Message.of("evidence.term.writable")),
			new Fact(Message.of("evidence.name.back"), Message.of("evidence.term.back")));

	public EvidenceTable {
		facts = List.copyOf(facts);
		rows = List.copyOf(rows);
	}

	/**
	 * A name and its value.
	 *
	 * @param english whether the value is a recording's note, which has no translation
	 */
	public record Fact(Message name, Message value, boolean english) {

		Fact(Message name, Message value) {
			this(name, value, false);
		}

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
	public record Row(Message scenario, List<List<Message>> cells, Message failedRuns, List<Message> broken,
			boolean exceededForecast) {

		public Row {
			cells = List.copyOf(cells);
			broken = List.copyOf(broken);
		}

	}

	/** Builds the table for an evidence file. */
	public static EvidenceTable of(String file, Evidence evidence) {
		Shape shape = evidence.shape();
		return new EvidenceTable(name(file), withSettings(title(shape), file, evidence),
				withSettings(title(shape, Message.plain(shape.size())), file, evidence), facts(file, evidence),
				evidence.drills()
					.stream()
					.map(DrillSummary::new)
					.map((drill) -> row(drill, evidence.asShipped()))
					.toList());
	}

	private static Message withSettings(Message cluster, String file, Evidence evidence) {
		Message title = Message.of("listed", cluster, evidence.timers().words());
		title = evidence.isUnencrypted() ? Message.of("proof.without-tls", title) : title;
		if (evidence.asShipped()) {
			return title;
		}
		return Message.of("proof.changed-files", title, name(file).endsWith("-patroni-samples")
				? Message.of("proof.patroni-samples") : Message.plain(evidence.altered()));
	}

	/** A title such as "Simple design, 3 hosts on Debian 13, three sites". */
	static Message title(Shape shape) {
		boolean simple = shape.design() == Design.SIMPLE;
		Topology nodes = shape.nodes();
		return title(shape,
				nodes.hasWitness() ? Message.of(simple ? "size-name.simplew" : "size-name.fullw", nodes.databases())
						: Message.of(simple ? "size-name.simple" : "size-name.full", nodes.hosts()));
	}

	private static Message title(Shape shape, Message size) {
		Message title = Message.of("proof.cluster", size, shape.platform().title());
		title = (shape.placement() == Placement.THREE_SITES) ? Message.of("proof.three-sites", title) : title;
		if (shape.entry() == ClientAccess.KEEPALIVED) {
			return title;
		}
		return Message.of(shape.entry().balanced() ? "proof.simulated-entry" : "proof.entry", title,
				shape.entry().title());
	}

	private static List<Fact> facts(String file, Evidence evidence) {
		Timers timers = evidence.timers();
		List<Fact> facts = new ArrayList<>();
		facts.add(new Fact(Message.of("evidence.name.answers"),
				evidence.options().isEmpty() ? Message.of("loss.none")
						: Message.joined(", ",
								evidence.options()
									.entrySet()
									.stream()
									.map((option) -> option.getKey() + "=" + option.getValue())
									.toList())));
		if (!evidence.asShipped()) {
			facts.add(new Fact(Message.of("evidence.name.changed"), Message.plain(evidence.altered()), true));
		}
		if (!evidence.load().isEmpty()) {
			facts.add(new Fact(Message.of("evidence.name.load"), RecordedLoad.parse(evidence.load()).details()));
		}
		facts.add(new Fact(Message.of("evidence.name.timers"), Message.of("timers.all", timers.ttl(), timers.loopWait(),
				timers.retryTimeout(), timers.primaryStartTimeout())));
		facts.add(
				new Fact(Message.of("evidence.name.commits"), Message.of(!timers.synchronousMode() ? "commits.dont-wait"
						: (timers.synchronousNodeCount() == 1) ? "commits.wait" : "commits.wait-for-two")));
		if (timers.played()) {
			facts.add(new Fact(Message.of("evidence.name.entry"), Message.of("proof.simulator", timers.simulated())));
		}
		facts.add(new Fact(Message.of("evidence.name.versions"), Message.plain(evidence.programs())));
		facts.add(new Fact(Message.of("evidence.name.recorded"),
				Message.of(evidence.model().equals(Forecasts.MODEL) ? "proof.model" : "proof.earlier-model",
						evidence.recorded().toString(), evidence.model(), Forecasts.MODEL)));
		facts.add(new Fact(Message.of("evidence.name.all-runs"), Message.plain("src/main/resources/evidence/" + file)));
		return facts;
	}

	private static Row row(DrillSummary drill, boolean asShipped) {
		Message runs = count(drill.runs());
		int repeated = drill.drill().repeatedForStalls();
		List<List<Message>> cells = List.of(List.of(asShipped ? forecast(drill) : Message.plain("–")),
				(repeated == 0) ? List.of(runs) : List.of(runs, Message.of("proof.repeated", repeated)),
				drill.clients()
					.stream()
					.map((client) -> Message.of("proof.client-outage", client(client), drill.outage(client)))
					.toList(),
				List.of(readOnly(drill)), List.of(DrillSummary.seconds(drill.longestHangSeconds())),
				List.of(count(drill.lostWrites())), List.of(count(drill.vipHoldersAtOnce())),
				List.of(DrillSummary.seconds(drill.twoWritableLeadersSeconds())),
				List.of(DrillSummary.seconds(drill.rejoinedSeconds())));
		return new Row(drill.scenario().title(), cells, drill.failures(), drill.broken(),
				asShipped && drill.exceededForecast());
	}

	/**
	 * The stored forecast is that of the generated files, so it doesn't apply to changed
	 * ones.
	 */
	private static Message forecast(DrillSummary drill) {
		Evidence.Expected forecast = drill.drill().forecast();
		return drill.sinceRepair(Message.of("proof.forecast", Decimal.of(forecast.best(), 1),
				Decimal.of(forecast.expected(), 1), Decimal.of(forecast.worst(), 1)));
	}

	private static Message client(String id) {
		return Message.of(switch (id) {
			case Run.POOL -> "evidence.name.pool";
			case Run.READER -> "evidence.name.reader";
			default -> "evidence.name.transaction";
		});
	}

	private static Message readOnly(DrillSummary drill) {
		if (drill.readOnlyErrors() == 0) {
			return count(0);
		}
		return (drill.readOnlySeconds() < 1) ? Message.of("outage.under-a-second")
				: DrillSummary.seconds(drill.readOnlySeconds());
	}

	private static Message count(int number) {
		return Message.plain(String.valueOf(number));
	}

	/** Name of a file's table, also used as its anchor. */
	static String name(String file) {
		return file.replaceFirst("\\.json$", "");
	}

}
