package dev.pghaadvisor.forecast.evidence;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.client.ClientState;
import dev.pghaadvisor.forecast.client.Lane;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;
import org.apache.commons.io.function.Uncheck;

import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * The seconds that a query with our client settings waited after the leader lost power.
 * The range covers every tested driver and every place of the VIP.
 */
public record QueryWait(long least, long most) {

	/**
	 * Each driver's wait, which a test copies from the records of the suite "clients".
	 */
	public static final String DRIVERS = "designs/drivers.properties";

	private static final Supplier<Map<Design, QueryWait>> RECORDED = SingletonSupplier
		.of(() -> Map.of(Design.SIMPLE, read(Design.SIMPLE), Design.FULL, read(Design.FULL)));

	public QueryWait {
		Evidence.require(0 <= least && least <= most, "a wait needs at least one run");
	}

	private static QueryWait in(Design design) {
		return Objects.requireNonNull(RECORDED.get().get(design));
	}

	/** The wait if the leader's host dies, which can take the query's HAProxy along. */
	public static QueryWait afterLeaderLoss(Shape shape) {
		QueryWait recorded = in(shape.design());
		boolean losesProxy = shape.design() == Design.FULL && shape.entryOnDatabaseHosts();
		return losesProxy ? new QueryWait(recorded.least(), longestWithoutProxy(shape)) : recorded;
	}

	/** The wait if another host dies, which only a query through its HAProxy notices. */
	public static QueryWait afterOtherLoss(Shape shape) {
		return new QueryWait(0, (shape.design() == Design.FULL) ? longestWithoutProxy(shape) : 0);
	}

	/**
	 * The host that takes over a VIP answers a keepalive with a reset. Otherwise, the
	 * client's keepalives must run out, as they do in the simple design.
	 */
	private static long longestWithoutProxy(Shape shape) {
		return in((shape.entry() == ClientAccess.KEEPALIVED) ? Design.FULL : Design.SIMPLE).most();
	}

	private static QueryWait read(Design design) {
		Stream<Long> places = Stream.of(RecordedSetup.values())
			.filter((setup) -> (setup == RecordedSetup.SIMPLE) == (design == Design.SIMPLE))
			.flatMap((setup) -> RecordedFailure.POWER_LOSS.takes(setup).stream())
			.map((take) -> Math.round(take.client(DesignRecording.TUNED).orElseThrow().longestHangSeconds()));
		Properties drivers = Uncheck.get(() -> PropertiesLoaderUtils.loadProperties(new ClassPathResource(DRIVERS)),
				() -> "Cannot read " + DRIVERS);
		LongSummaryStatistics all = Stream
			.concat(places,
					drivers.stringPropertyNames()
						.stream()
						.filter((key) -> key.startsWith(design.id() + "."))
						.map((key) -> Long.valueOf(drivers.getProperty(key))))
			.mapToLong(Long::longValue)
			.summaryStatistics();
		return new QueryWait(all.getMin(), all.getMax());
	}

	/** What the query that waits longest meets in the first seconds of a failure. */
	public List<Lane.Stretch> during(Forecast failure, int seconds) {
		double resumes = failure.unbounded() ? seconds : failure.expected();
		// Without an error, a query waits for as long as its commit does.
		return List.of(new Lane.Stretch(ClientState.HANGS, (this.most > 0) ? this.most : resumes),
				new Lane.Stretch(ClientState.FAILS, resumes), new Lane.Stretch(ClientState.WORKS, seconds));
	}

	public Message words() {
		return (this.least == this.most) ? Message.of("designs.seconds", this.most)
				: Message.of("designs.range", this.least, this.most);
	}

}
