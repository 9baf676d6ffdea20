package dev.pghaadvisor.forecast.evidence;

import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;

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

	public static QueryWait in(Design design) {
		return Objects.requireNonNull(RECORDED.get().get(design));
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

	public Message words() {
		return (this.least == this.most) ? Message.of("designs.seconds", this.most)
				: Message.of("designs.range", this.least, this.most);
	}

}
