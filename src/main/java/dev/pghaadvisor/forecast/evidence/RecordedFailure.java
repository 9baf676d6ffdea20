package dev.pghaadvisor.forecast.evidence;

import java.util.List;

import dev.pghaadvisor.forecast.Scenario;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.text.Message;

/** The failures in the comparison of the designs. */
public enum RecordedFailure implements Named {

	POWER_LOSS(Scenario.LEADER_POWEROFF),

	/**
	 * The VIP's host, while it doesn't lead. The simple design has no such host, and
	 * loses a replica.
	 */
	OTHER_HOST(Scenario.LB_POWEROFF),

	CUT_OFF(Scenario.LEADER_PEERCUT), FREEZE(Scenario.LEADER_FREEZE), CRASH(Scenario.POSTGRES_CRASH),
	SWITCHOVER(Scenario.SWITCHOVER);

	private final Scenario scenario;

	RecordedFailure(Scenario scenario) {
		this.scenario = scenario;
	}

	/** The runs, or none if the lab didn't try this failure on that setup. */
	public List<DesignRecording.Take> takes(RecordedSetup setup) {
		return setup
			.takes((this == OTHER_HOST && setup == RecordedSetup.SIMPLE) ? Scenario.REPLICA_POWEROFF : this.scenario);
	}

	public boolean cutsPower() {
		return this == POWER_LOSS || this == OTHER_HOST;
	}

	public Message title() {
		return Message.of("designs.failure." + id());
	}

}
