package dev.pghaadvisor.review.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;

/** The output of {@code patronictl list}. Columns are found by their headers. */
public record MemberList(Line header, List<Row> rows, Line maintenance, boolean fragment) {

	private static final Pattern BARRED = Pattern
		.compile("nofailover\\W{1,4}true|failover_priority\\W{1,3}?(?:0|-\\d)");

	private static final Pattern NO_SYNC = Pattern.compile("nosync\\W{1,4}true");

	/**
	 * One member.
	 *
	 * @param lag megabytes, "unknown" or empty
	 */
	public record Row(Line line, String name, Address address, String role, String state, String timeline, String lag,
			boolean barred, boolean noSync) {

		public boolean leads() {
			return this.role.contains("leader") || this.role.equals("master") || this.role.equals("primary");
		}

		public boolean confirms() {
			return this.role.startsWith("sync") || this.role.startsWith("quorum");
		}

		public boolean runs() {
			return Set.of("running", "streaming", "in archive recovery", "").contains(this.state);
		}

		public double lagInBytes() {
			return this.lag.matches("\\d{1,12}([.]\\d{1,3})?") ? Double.parseDouble(this.lag) * (1 << 20) : 0;
		}

		Row tagged(String tags) {
			return new Row(this.line, this.name, this.address, this.role, this.state, this.timeline, this.lag,
					this.barred || BARRED.matcher(tags).find(), this.noSync || NO_SYNC.matcher(tags).find());
		}

	}

	static MemberList parse(Passage passage) {
		Line header = passage.first();
		List<String> columns = cells(header).stream().map((cell) -> cell.toLowerCase(Locale.ROOT)).toList();
		Map<String, Integer> places = new HashMap<>();
		// Of Patroni 4.1's two lags, the last is the replay lag.
		IntStream.range(0, columns.size())
			.forEach((place) -> places.put(columns.get(place).contains("lag") ? "lag" : columns.get(place), place));
		List<Row> rows = new ArrayList<>();
		Line maintenance = Line.NONE;
		for (Line line : passage.code()) {
			List<String> cells = cells(line);
			UnaryOperator<String> cell = (name) -> places.containsKey(name) && places.get(name) < cells.size()
					? cells.get(places.get(name)).toLowerCase(Locale.ROOT) : "";
			if (line.text().contains("Maintenance mode: on")) {
				maintenance = line;
			}
			else if (line != header && cells.size() > 2 && !cell.apply("member").isEmpty()) {
				rows.add(new Row(line, cell.apply("member"), Address.of(cell.apply("host")), cell.apply("role"),
						cell.apply("state"), cell.apply("tl"), cell.apply("lag"), false, false)
					.tagged(cell.apply("tags")));
			}
			else if (!rows.isEmpty()) {
				// Tags continue on the next rows.
				rows.set(rows.size() - 1, rows.getLast().tagged(cell.apply("tags")));
			}
		}
		return new MemberList(header, rows, maintenance, passage.fragment());
	}

	private static List<String> cells(Line line) {
		return Stream.of(line.text().split(line.text().contains("|") ? "[|]" : "\t", -1)).map(String::strip).toList();
	}

	public List<Row> replicas() {
		return this.rows.stream().filter((row) -> !row.leads()).toList();
	}

}
