package dev.pghaadvisor.forecast.evidence;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;

/**
 * Statistics across all runs of a drill.
 *
 * @param drill the recorded drill
 */
public record DrillSummary(Evidence.Drill drill) {

	public Scenario scenario() {
		return Named.of(Scenario.class, this.drill.scenario());
	}

	/** Number of runs, regardless of the number of clients. */
	public int runs() {
		return (int) numbers((run) -> true);
	}

	/** Number of runs with a failed check. */
	public int failedRuns() {
		return (int) numbers((run) -> !run.broken().isEmpty());
	}

	/** The failed checks, without duplicates. */
	public List<Message> broken() {
		return this.drill.runs()
			.stream()
			.flatMap((run) -> run.broken().stream())
			.distinct()
			.map(FailedCheck::parse)
			.toList();
	}

	/** The clients that took part in the drill. */
	public List<String> clients() {
		return this.drill.runs().stream().map(Run::client).distinct().toList();
	}

	/** One client's median outage and range, such as {@code 21.0 s (20.8–22.4)}. */
	public Message outage(String client) {
		Predicate<Run> its = (run) -> run.client().equals(client);
		Decimal median = Decimal.of(median(its), 1);
		Object extremes = range(its);
		return extremes.equals(median) ? seconds(median(its)) : Message.of("proof.median", median, extremes);
	}

	/**
	 * The range of outage times for the per-transaction client, which forecasts are based
	 * on.
	 */
	public Message outages() {
		return Message.of("proof.seconds", range(Run::forecast));
	}

	/**
	 * The median outage for the per-transaction client, which forecasts are based on.
	 */
	public double medianOutage() {
		return median(Run::forecast);
	}

	MeasuredOutage measured(RecordedLoad load) {
		DoubleSummaryStatistics seconds = outageSeconds(Run::forecast).summaryStatistics();
		return new MeasuredOutage(seconds.getMin(), seconds.getMax(), load);
	}

	/** Whether a run took longer than the worst case that was forecast for it. */
	boolean exceededForecast() {
		return outageSeconds(Run::forecast).anyMatch((seconds) -> seconds > this.drill.forecast().worst());
	}

	/** The highest number of read-only errors in any run. */
	public int readOnlyErrors() {
		return (int) most(Run::readOnlyErrors);
	}

	/** Longest period of read-only errors in any run. */
	public double readOnlySeconds() {
		return most(Run::readOnlySeconds);
	}

	/** Longest hang in any run. */
	public double longestHangSeconds() {
		return most(Run::longestHangSeconds);
	}

	/** Total transactions lost across all runs. */
	public int lostWrites() {
		return this.drill.runs().stream().mapToInt(Run::lostWrites).sum();
	}

	/** The highest number of hosts that had the virtual IP simultaneously in any run. */
	public int vipHoldersAtOnce() {
		return (int) most(Run::vipHoldersAtOnce);
	}

	/** Longest time with two writable leaders in any run. */
	public double twoWritableLeadersSeconds() {
		return most(Run::twoWritableLeadersSeconds);
	}

	/** Longest time until all members rejoined. */
	public double rejoinedSeconds() {
		return most(Run::rejoinedSeconds);
	}

	/** A summary such as {@code 20.8–22.4 s (with a pool 22.9–23.6 s) in 5 runs}. */
	Message words() {
		Message pool = Message.of("proof.seconds", range((run) -> run.client().equals(Run.POOL)));
		boolean poolDiffers = clients().contains(Run.POOL) && !pool.equals(outages());
		Message time = poolDiffers ? Message.of("proof.with-pool", outages(), pool) : outages();
		return Message.of((runs() == 1) ? "proof.in-one-run" : "proof.in-runs", sinceRepair(time), runs());
	}

	/** The times of an outage without an end only count from the repair. */
	Message sinceRepair(Message time) {
		return this.drill.unbounded() ? Message.of("proof.after-repair", time) : time;
	}

	/** Such as "1 of 3 runs failed", or no text if all passed. */
	Message failures() {
		return Message.of("proof.failed-of", failedRuns(), runs()).when(failedRuns() > 0);
	}

	public static Message runs(int number) {
		return (number == 1) ? Message.of("proof.one-run") : Message.of("proof.many-runs", number);
	}

	public static Message seconds(double value) {
		return Message.of("proof.seconds", Decimal.of(value, 1));
	}

	private long numbers(Predicate<Run> which) {
		return this.drill.runs().stream().filter(which).mapToInt(Run::run).distinct().count();
	}

	private double most(ToDoubleFunction<Run> value) {
		return this.drill.runs().stream().mapToDouble(value).max().orElse(0);
	}

	/** One number if both ends round to it. */
	private Object range(Predicate<Run> which) {
		Decimal shortest = Decimal.of(outageSeconds(which).min().orElse(0), 1);
		Decimal longest = Decimal.of(outageSeconds(which).max().orElse(0), 1);
		return shortest.equals(longest) ? shortest : Message.of("proof.range", shortest, longest);
	}

	private double median(Predicate<Run> which) {
		List<Double> sorted = new ArrayList<>();
		outageSeconds(which).sorted().forEach(sorted::add);
		int middle = sorted.size() / 2;
		return (sorted.size() % 2 == 1) ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
	}

	private DoubleStream outageSeconds(Predicate<Run> which) {
		Stream<Run> runs = this.drill.runs().stream();
		return runs.filter(which).mapToDouble(Run::outageSeconds);
	}

}
