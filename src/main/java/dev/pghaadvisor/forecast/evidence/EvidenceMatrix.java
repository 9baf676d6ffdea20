package dev.pghaadvisor.forecast.evidence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.text.Message;

/**
 * A table that shows which scenarios were tested on which cluster shapes. For a virtual
 * IP, the table covers every footprint and platform. For other entry points, the table
 * covers only the recorded shapes.
 *
 * @param shapes column headings
 * @param unrecorded titles of the shapes that have no recordings and therefore no column
 * @param rows one row per scenario
 */
public record EvidenceMatrix(List<Message> shapes, List<Message> unrecorded, List<Row> rows) {

	/** The footprints that the rules can spread across three sites. */
	private static final Set<Footprint> SPREAD = Set.of(Footprint.SIMPLE_3, Footprint.FULL_3, Footprint.FULL_8);

	public EvidenceMatrix {
		shapes = List.copyOf(shapes);
		unrecorded = List.copyOf(unrecorded);
		rows = List.copyOf(rows);
	}

	/** A scenario's title and one cell per shape. */
	public record Row(Message scenario, List<Cell> cells) {

		public Row {
			cells = List.copyOf(cells);
		}

	}

	/**
	 * The test status of one scenario on one shape.
	 *
	 * @param words number of runs and failures, or why there are none
	 * @param state {@code measured}, {@code broken}, {@code open} or {@code none} (the
	 * scenario does not apply to the design)
	 * @param name the name of the {@link EvidenceTable} to link to, or empty if there is
	 * none
	 */
	public record Cell(Message words, String state, String name) {

	}

	/** Builds the matrix from all recordings. */
	public static EvidenceMatrix of(Measurements measurements) {
		List<Shape> all = drillable(measurements);
		List<Shape> shapes = all.stream().filter((shape) -> isRecorded(measurements, shape)).toList();
		List<Row> rows = new ArrayList<>();
		for (Scenario scenario : Scenario.values()) {
			rows.add(new Row(scenario.title(),
					shapes.stream().map((shape) -> cell(measurements, shape, scenario)).toList()));
		}
		return new EvidenceMatrix(titles(shapes),
				titles(all.stream().filter((shape) -> !shapes.contains(shape)).toList()), rows);
	}

	private static boolean isRecorded(Measurements measurements, Shape shape) {
		return measurements.files().values().stream().anyMatch((evidence) -> evidence.isAbout(shape));
	}

	private static List<Message> titles(List<Shape> shapes) {
		return shapes.stream().map(EvidenceTable::title).toList();
	}

	private static List<Shape> drillable(Measurements measurements) {
		Stream<Shape> others = measurements.files()
			.values()
			.stream()
			.filter(Evidence::asShipped)
			.map(Evidence::shape)
			.filter((shape) -> shape.entry() != ClientAccess.KEEPALIVED)
			.distinct();
		return Stream.concat(behindVip(), others).toList();
	}

	private static Stream<Shape> behindVip() {
		return Platform.values()
			.stream()
			.filter((platform) -> !platform.pgdg())
			.sorted(Comparator.comparing((platform) -> !platform.equals(Platform.DEBIAN_13)))
			.flatMap((platform) -> Arrays.stream(Placement.values())
				.flatMap((placement) -> Arrays.stream(Footprint.values())
					.filter((footprint) -> !footprint.nodes().single())
					.filter((footprint) -> placement == Placement.TOGETHER || SPREAD.contains(footprint))
					.map((footprint) -> new Shape(footprint.design(), footprint, ClientAccess.KEEPALIVED, platform,
							placement))));
	}

	private static Cell cell(Measurements measurements, Shape shape, Scenario scenario) {
		String name = "";
		int runs = 0;
		int broken = 0;
		Set<Timers> settings = new HashSet<>();
		for (Map.Entry<String, Evidence> file : measurements.files().entrySet()) {
			Evidence evidence = file.getValue();
			Optional<DrillSummary> drill = evidence.isAbout(shape) ? evidence.drill(scenario) : Optional.empty();
			if (drill.isPresent()) {
				name = name.isEmpty() ? EvidenceTable.name(file.getKey()) : name;
				runs += drill.get().runs();
				broken += drill.get().failedRuns();
				settings.add(evidence.timers());
			}
		}
		if (runs == 0) {
			return scenario.concerns(shape) ? new Cell(Message.of("proof.open"), "open", "")
					: new Cell(Message.of("proof.does-not-apply"), "none", "");
		}
		Message counted = DrillSummary.runs(runs);
		Message words = (settings.size() > 1) ? Message.of("proof.settings", counted, settings.size()) : counted;
		return (broken == 0) ? new Cell(words, "measured", name)
				: new Cell(Message.of("proof.some-failed", words, broken), "broken", name);
	}

}
