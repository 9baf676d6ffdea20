package dev.pghaadvisor.report.drawing;

import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.forecast.evidence.DesignRecording;
import dev.pghaadvisor.forecast.evidence.DesignRecording.Client;
import dev.pghaadvisor.forecast.evidence.DesignRecording.Take;
import dev.pghaadvisor.forecast.evidence.RecordedFailure;
import dev.pghaadvisor.forecast.evidence.RecordedSetup;
import dev.pghaadvisor.report.view.Replay;
import dev.pghaadvisor.text.Message;

/** Says in plain words how the two sides of a replay differ. */
public final class ReplayConclusion {

	/** A judgement: when a leader fails, the runs of one setup differ by more. */
	private static final int SAME_SECONDS = 4;

	private ReplayConclusion() {
	}

	public static Message of(Replay replay) {
		Take simple = take(replay, 0);
		Take full = take(replay, 1);
		return compare("writes", client(simple, Run.TRANSACTION).outageSeconds(),
				client(full, Run.TRANSACTION).outageSeconds())
			.then(compare("query", client(simple, DesignRecording.TUNED).longestHangSeconds(),
					client(full, DesignRecording.TUNED).longestHangSeconds()))
			.then(hanging(client(simple, DesignRecording.WAITING), client(full, DesignRecording.WAITING)));
	}

	private static Take take(Replay replay, int side) {
		return Replays.median(RecordedFailure.valueOf(replay.failure().name()),
				RecordedSetup.valueOf(replay.sides().get(side).setup().name()));
	}

	private static Message compare(String what, double simple, double full) {
		if (simple < 1 && full >= 1 && what.equals("writes")) {
			return Message.of("conclusion.writes.only-full", Math.round(full));
		}
		return (Math.abs(simple - full) < SAME_SECONDS) ? Message.of("conclusion." + what + ".same")
				: Message.of("conclusion." + what, Math.round(simple), Math.round(full));
	}

	private static Message hanging(Client simple, Client full) {
		if (simple.stillWaiting()) {
			return Message.of(full.stillWaiting() ? "conclusion.hangs.both" : "conclusion.hangs.simple");
		}
		return full.stillWaiting() ? Message.of("conclusion.hangs.full") : Message.NONE;
	}

	private static Client client(Take take, String name) {
		return take.client(name).orElseThrow();
	}

}
