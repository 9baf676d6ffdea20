package dev.pghaadvisor.report.failures;

import dev.pghaadvisor.advice.OutageFigures;
import dev.pghaadvisor.text.Message;

/** Words assumed and estimated times, which are too rough for seconds. */
public final class Durations {

	private static final int LONG_SECONDS = 90;

	private static final int LONG_MINUTES = 90;

	private Durations() {
	}

	/** Words an assumed time, which is too rough for decimals. */
	public static Message roughly(double minutes) {
		long whole = Math.round(minutes);
		boolean inHours = whole == 60 || whole >= LONG_MINUTES;
		return inHours ? Message.of("recovery.hours", Math.round(minutes / 60)) : Message.of("recovery.minutes", whole);
	}

	/** Words a time that follows from a size and a speed. */
	public static Message calculated(double minutes) {
		return (minutes < LONG_MINUTES) ? Message.of("recovery.minutes", Math.max(1, Math.round(minutes)))
				: Message.of("duration.hours", Math.round(minutes / 6) / 10.0);
	}

	/** Words an outage that can last seconds or days. */
	public static Message ofOutage(double seconds) {
		return (seconds < LONG_SECONDS) ? OutageFigures.seconds(seconds) : calculated(seconds / 60);
	}

}
