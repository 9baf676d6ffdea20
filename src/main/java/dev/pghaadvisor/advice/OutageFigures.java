package dev.pghaadvisor.advice;

import java.util.OptionalDouble;

import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.text.Message;

/**
 * A forecast as every page and file states it. The formulas aren't exact enough for
 * tenths of a second.
 *
 * @param boundSeconds the longest outage for any client, including pools. If queries on a
 * replica have no limit, it leaves them out
 * @param range from the best case to the bound
 */
public record OutageFigures(double boundSeconds, Message usually, Message atMost, Message range) {

	public OutageFigures {
		if (!(boundSeconds >= 0)) {
			throw new IllegalArgumentException("An outage can't last " + boundSeconds + " s");
		}
	}

	public static OutageFigures of(Forecast forecast, Assessment cluster) {
		OptionalDouble bound = cluster.bound(forecast);
		double seconds = bound.orElse(forecast.worst());
		long whole = (long) Math.ceil(seconds);
		Message most = bound.isEmpty() ? Message.of("outage.until-queries-end")
				: seconds((seconds < 1) ? seconds : whole);
		return new OutageFigures(seconds, seconds(forecast.expected()), most,
				bound.isEmpty() ? most : Message.of("outage.range", (long) forecast.best(), whole));
	}

	public OutageFigures withUsual(Message time) {
		return new OutageFigures(this.boundSeconds, time, this.atMost, this.range);
	}

	public static Message seconds(double seconds) {
		return (seconds > 0 && seconds < 1) ? Message.of("outage.under-a-second")
				: Message.of("designs.seconds", Math.round(seconds));
	}

}
