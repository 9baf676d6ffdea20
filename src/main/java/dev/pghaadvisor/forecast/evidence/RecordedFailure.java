package dev.pghaadvisor.forecast.evidence;

import java.util.List;

import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.text.Message;

/** The failures in the comparison of the designs. */
public enum RecordedFailure implements Named {

	POWER_LOSS(Scenario.LEADER_POWEROFF.id()),

	/**
	 * The VIP's host, while it doesn't lead. The simple design has no such host, and
	 * loses a replica.
	 */
	OTHER_HOST(Scenario.LB_POWEROFF.id()),

	/**
	 * The host of {@link #OTHER_HOST} keeps running, but hears nothing from the leader.
	 */
	BROKEN_LINK(DesignRecording.BROKEN_LINK),

	CUT_OFF(Scenario.LEADER_PEERCUT.id()),

	FREEZE(Scenario.LEADER_FREEZE.id()),

	CRASH(Scenario.POSTGRES_CRASH.id()),

	SWITCHOVER(Scenario.SWITCHOVER.id());

	private final String drill;

	RecordedFailure(String drill) {
		this.drill = drill;
	}

	/** The runs, or none if the lab didn't try this failure on that setup. */
	public List<DesignRecording.Take> takes(RecordedSetup setup) {
		boolean losesReplica = this == OTHER_HOST && setup == RecordedSetup.SIMPLE;
		return setup.takes(losesReplica ? Scenario.REPLICA_POWEROFF.id() : this.drill);
	}

	public boolean cutsPower() {
		return this == POWER_LOSS || this == OTHER_HOST;
	}

	public Message title() {
		return Message.of(switch (this) {
			case POWER_LOSS -> "designs.failure.power-loss";
			case OTHER_HOST -> "designs.failure.other-host";
			case BROKEN_LINK -> "designs.failure.broken-link";
			case CUT_OFF -> "designs.failure.cut-off";
			case FREEZE -> "designs.failure.freeze";
			case CRASH -> "designs.failure.crash";
			case SWITCHOVER -> "designs.failure.switchover";
		});
	}

}
