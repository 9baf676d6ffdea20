package dev.pghaadvisor.report.drawing;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.DesignForecast;
import dev.pghaadvisor.advice.OutageFigures;
import dev.pghaadvisor.forecast.evidence.MeasuredOutage;
import dev.pghaadvisor.forecast.evidence.QueryWait;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.report.view.Comparison;
import dev.pghaadvisor.text.Message;

/**
 * Draws what a running request meets when the leader or another host dies.
 *
 * @param seconds the length of the axis
 */
public record Timelines(int seconds) {

	/** Leaves room for the writes that follow. */
	private static final int EPILOGUE = 8;

	public static Timelines onOneAxis(List<DesignForecast> designs) {
		double longest = designs.stream()
			.mapToDouble((design) -> Math.max(QueryWait.afterLeaderLoss(design.shape()).most(),
					Math.max(design.leaderFailure().expected(), otherHost(design).expected())))
			.max()
			.orElseThrow();
		return new Timelines(FailureChart.axis(longest + EPILOGUE));
	}

	public List<Comparison.Timeline> of(DesignForecast design) {
		QueryWait forLeader = QueryWait.afterLeaderLoss(design.shape());
		QueryWait forOther = QueryWait.afterOtherLoss(design.shape());
		Message otherError = (forOther.most() > 0) ? Message.of("timeline.error-if-used", forOther.most())
				: Message.of("timeline.no-error");
		return List.of(
				timeline(design, design.leaderFailure(), forLeader, Message.of("timeline.error", forLeader.words())),
				timeline(design, otherHost(design), forOther, otherError));
	}

	/** Of the other hosts, the one whose loss stops writes for longest. */
	private static Forecast otherHost(DesignForecast design) {
		return Stream.of(Scenario.REPLICA_POWEROFF, Scenario.LB_POWEROFF)
			.flatMap((scenario) -> design.of(scenario).stream())
			.max(Comparator.comparing(Forecast::unbounded).thenComparing(Forecast::expected))
			.orElseThrow();
	}

	private Comparison.Timeline timeline(DesignForecast design, Forecast failure, QueryWait wait, Message error) {
		boolean leader = failure.scenario() == Scenario.LEADER_POWEROFF;
		// The waits were only measured behind a virtual IP.
		Optional<MeasuredOutage> measured = design.tested(failure.scenario())
			.filter((any) -> design.shape().entry() == ClientAccess.KEEPALIVED && !failure.unbounded());
		Message time = measured.map(MeasuredOutage::words).orElse(OutageFigures.seconds(failure.expected()));
		return new Comparison.Timeline(
				LaneBars.of(Message.of(leader ? "timeline.leader" : "timeline.other-host"),
						wait.during(failure, this.seconds), this.seconds),
				measured.isPresent() ? measuredLabel(failure) : Message.of("timeline.calculated"), wait.most() > 0,
				error, writes(failure, leader, time));
	}

	private static Message measuredLabel(Forecast failure) {
		return Message.of(failure.earlierFiles() ? "timeline.measured-earlier" : "timeline.measured");
	}

	private static Message writes(Forecast failure, boolean leader, Message time) {
		if (failure.unbounded()) {
			return Message.of("timeline.writes-stop");
		}
		if (leader) {
			return Message.of("timeline.writes-resume", time);
		}
		return (failure.expected() < 1) ? Message.of("timeline.writes-go-on")
				: Message.of("timeline.writes-pause", time);
	}

}
