package dev.pghaadvisor.plan;

import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.settings.WriteLoad;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.rules.Chosen;
import dev.pghaadvisor.text.Message;

/**
 * Lag limit for read replicas, and the fallback if no replica is healthy.
 *
 * @param oldest maximum lag in seconds at peak write load
 * @param peak peak WAL rate in MB/s
 * @param because the reason for the lag limit
 * @param fallBack whether the leader serves reads when no replica is healthy
 */
public record Reads(int oldest, int peak, Message because, boolean fallBack) {

	private static final int A_DAY = 86_400;

	/** Maximum replica lag in seconds. */
	public static final Choice.Ruled<Integer> OLDEST = new Choice.Ruled<>("oldest-read", Values.numbers(1, A_DAY));

	/** How many seconds replay waits for a conflicting query on a replica. */
	public static final Choice.Ruled<Integer> STANDBY_DELAY = new Choice.Ruled<>("max-standby-streaming-delay",
			Values.numbers(0, A_DAY));

	/** Whether the leader serves reads when no replica is healthy. */
	public static final Choice.Ruled<Boolean> FALL_BACK = new Choice.Ruled<>("reads-fall-back", Values.ON_OFF);

	/** The choices used by every part that routes reads to replicas. */
	public static final List<Choice<?>> CHOICES = List.of(OLDEST, FALL_BACK);

	/**
	 * @throws IllegalArgumentException if a number is not positive
	 */
	public Reads {
		if (oldest < 1 || peak < 1) {
			throw new IllegalArgumentException("Invalid lag limit: " + oldest + " s at " + peak + " MB/s");
		}
	}

	public static Reads of(ClusterPlan plan) {
		Chosen<Integer> oldest = plan.advice().settings().get(OLDEST);
		return new Reads(oldest.value(), plan.advice().answers().get(WriteLoad.CHOICE).peak(),
				oldest.reason().explained(), plan.advice().settings().value(FALL_BACK));
	}

	/**
	 * The lag limit for {@code /replica?lag=}. Patroni compares bytes, not seconds, and
	 * its units are multiples of 1024 (docs/rest_api.rst).
	 */
	public String limit() {
		return (long) this.oldest * this.peak + "MB";
	}

	/** Explains how the lag limit was chosen. */
	public String limitBecause() {
		return "The limit equals %d s of WAL at %d MB/s. %s".formatted(this.oldest, this.peak, this.because);
	}

	/**
	 * The user's own max_standby_streaming_delay in seconds, which is negative for no
	 * limit.
	 */
	public static Optional<Integer> ownDelay(ClusterPlan plan) {
		return plan.postgres()
			.from(PostgresSettings.Layer.USER, "max_standby_streaming_delay")
			.map((own) -> own.value().startsWith("-") ? -1 : (int) Math.ceil(plan.postgres().seconds(own.name())));
	}

}
