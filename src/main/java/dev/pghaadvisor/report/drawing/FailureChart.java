package dev.pghaadvisor.report.drawing;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.report.view.ClientLane;
import dev.pghaadvisor.report.view.OutageView;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * A chart that compares two clusters, showing the forecast and lab runs for each failure
 * on a shared axis. Positions are percentages of the axis length so that the chart scales
 * without distortion.
 *
 * @param seconds the length of the axis in seconds
 * @param names the cluster names, in the order of the bands
 * @param rows one row per failure, with common failures first, then the rest by
 * decreasing duration, and manual repairs last
 */
public record FailureChart(int seconds, List<Message> names, List<Row> rows) {

	private static final int STEP = 10;

	/**
	 * Queries can delay a promotion for hours. The axis only grows by this many seconds.
	 */
	private static final int LONGEST_DELAY = 40;

	/** Outages of up to this many seconds are considered unnoticeable. */
	private static final double UNNOTICED = 0.5;

	private static final List<String> MOST_COMMON = List.of(Scenario.LEADER_POWEROFF.id(), Scenario.POSTGRES_CRASH.id(),
			Scenario.SWITCHOVER.id());

	public FailureChart {
		names = List.copyOf(names);
		rows = List.copyOf(rows);
	}

	/** Charts both designs for the same answers. */
	public static FailureChart of(List<ReportView.Side> sides) {
		List<Message> names = sides.stream()
			.map((side) -> Message.of(side.design().equals("full") ? "title.full-design" : "title.simple-design"))
			.toList();
		double longest = sides.stream()
			.flatMap((side) -> side.forecasts().stream())
			.filter((outage) -> !outage.unbounded())
			.flatMapToDouble((outage) -> DoubleStream.concat(
					DoubleStream.of(Math.min(outage.figures().boundSeconds(), outage.worst() + LONGEST_DELAY)),
					outage.runs().stream().mapToDouble(OutageView.Run::seconds)))
			.max()
			.orElse(0);
		int seconds = axis(longest);
		Map<String, Message> titles = new LinkedHashMap<>();
		sides.forEach((side) -> side.forecasts().forEach((one) -> titles.putIfAbsent(one.scenario(), one.title())));
		List<Row> rows = titles.entrySet()
			.stream()
			.map((entry) -> new Row(entry.getKey(), entry.getValue(),
					IntStream.range(0, sides.size())
						.mapToObj((place) -> band(names.get(place), sides.get(place), entry.getKey(), seconds))
						.toList()))
			.sorted(Comparator.comparing(Row::rank, Comparator.reverseOrder()))
			.toList();
		return new FailureChart(seconds, names, rows);
	}

	private static Band band(Message name, ReportView.Side side, String scenario, int seconds) {
		return new Band(name,
				side.forecasts().stream().filter((one) -> one.scenario().equals(scenario)).findFirst().orElse(null),
				seconds);
	}

	/** The axis ticks. */
	public List<Tick> ticks() {
		return ticks(this.seconds);
	}

	/** The ticks of an axis with the given length. */
	public static List<Tick> ticks(int seconds) {
		int step = (seconds > 6 * STEP) ? 2 * STEP : STEP;
		return IntStream.rangeClosed(0, seconds / step)
			.mapToObj((number) -> new Tick(number * step, percent(number * step, seconds)))
			.toList();
	}

	/** The length of an axis that ends after the given time. */
	public static int axis(double longest) {
		return STEP * (int) Math.ceil(Math.max(1, longest) / STEP);
	}

	/** Failures with a noticeable outage. */
	public List<Row> noticed() {
		return this.rows.stream().filter((row) -> !row.unnoticed() && row.inFirst()).toList();
	}

	/** Failures that interrupt writes for at most 0.5 s in every design. */
	public List<Row> unnoticed() {
		return this.rows.stream().filter(Row::unnoticed).filter(Row::inFirst).toList();
	}

	/** Failures of components that the first cluster doesn't have. */
	public List<Row> onlyInSecond() {
		return this.rows.stream().filter((row) -> !row.inFirst()).toList();
	}

	/** A position on an axis. */
	public static String percent(double value, double of) {
		return rounded(100 * Math.min(1, value / of), 2) + "%";
	}

	/** A page has a thousand of these numbers, and String.format is much slower. */
	public static String rounded(double number, int decimals) {
		return BigDecimal.valueOf(number).setScale(decimals, RoundingMode.HALF_UP).toPlainString();
	}

	/** An axis tick and its horizontal position. */
	public record Tick(int seconds, String x) {

	}

	/** One failure, with a band for each cluster. */
	public record Row(String scenario, Message title, List<Band> bands) {

		public Row {
			bands = List.copyOf(bands);
		}

		boolean inFirst() {
			return this.bands.get(0).outage() != null;
		}

		/** Returns whether the first cluster lost committed transactions in any run. */
		public boolean lost() {
			return this.bands.get(0).lost();
		}

		private boolean unnoticed() {
			return this.bands.stream()
				.allMatch((band) -> !band.lost() && (band.outage() == null
						|| (!band.outage().unbounded() && band.outage().worst() <= UNNOTICED)));
		}

		private double rank() {
			int place = MOST_COMMON.indexOf(this.scenario);
			if (place >= 0) {
				return Double.MAX_VALUE / (place + 1);
			}
			return this.bands.stream()
				.map(Band::outage)
				.filter((outage) -> outage != null)
				.findFirst()
				.map((outage) -> outage.unbounded() ? -1 : outage.figures().boundSeconds())
				.orElse(0.0);
		}

	}

	/**
	 * One cluster's forecast for a failure. The outage is null if the failure doesn't
	 * apply.
	 */
	public record Band(Message name, @Nullable OutageView outage, int seconds) {

		private boolean lost() {
			return this.outage != null && this.outage.runs().stream().anyMatch((run) -> run.lostWrites() > 0);
		}

		/** Formats the longest outage. */
		public Message most() {
			if (this.outage == null) {
				return Message.plain("–");
			}
			if (this.outage.waitsForRewind()) {
				return Message.of("outage.until-rejoined");
			}
			return this.outage.unbounded() ? Message.of("outage.until-fixed") : this.outage.figures().atMost();
		}

		/** Formats the range from the shortest outage to the longest. */
		public Message span() {
			if (this.outage == null || this.outage.figures().boundSeconds() == 0) {
				return Message.of("outage.none");
			}
			if (this.outage.waitsForRewind()) {
				return Message.of("outage.until-rejoined.lead");
			}
			return this.outage.unbounded() ? Message.of("outage.after-fix", this.outage.figures().range())
					: this.outage.figures().range();
		}

		/** Formats the expected outage. */
		public Message likely() {
			return (this.outage != null) ? this.outage.figures().usually() : Message.plain("–");
		}

		/** Left end of the bar. */
		public String x() {
			return percent((this.outage == null || this.outage.unbounded()) ? 0 : this.outage.best(), this.seconds);
		}

		/** Width of the bar, with a minimum that keeps it visible. */
		public String width() {
			return (this.outage == null) ? percent(0, this.seconds)
					: this.outage.unbounded() ? "100%" : percent(
							Math.max(this.seconds / 200.0, this.outage.figures().boundSeconds() - this.outage.best()),
							this.seconds);
		}

		/** Position of the marker for the expected outage. */
		public String expected() {
			return percent((this.outage != null) ? this.outage.expected() : 0, this.seconds);
		}

		/** Positions of the given client's runs, or empty for manual repairs. */
		public List<String> runs(String client) {
			return (this.outage == null || this.outage.unbounded()) ? List.of()
					: this.outage.runs()
						.stream()
						.filter((run) -> run.client().equals(client))
						.map((run) -> percent(run.seconds(), this.seconds))
						.toList();
		}

		public Message describe(ClientLane lane) {
			return LaneBars.describe(lane);
		}

		/** Returns whether the lab recorded client timelines. */
		public boolean recorded() {
			return this.outage != null && this.outage.runs().stream().anyMatch((run) -> !run.saw().isEmpty());
		}

		/**
		 * Returns each client's recorded timeline, or the forecast if nothing was
		 * recorded. The axis ends before the wait for a rewind begins, so that has none.
		 */
		public List<ClientLane> lanes() {
			return (this.outage == null || this.outage.waitsForRewind()) ? List.of()
					: recorded() ? LaneBars.recorded(this.outage.runs(), this.seconds)
							: LaneBars.expected(this.outage.lanes(), this.seconds);
		}

	}

}
