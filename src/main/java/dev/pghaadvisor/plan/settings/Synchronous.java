package dev.pghaadvisor.plan.settings;

import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.rules.Settings;

/**
 * The synchronous replication settings.
 *
 * @param on Patroni's {@code synchronous_mode}
 * @param nodeCount the number of standbys a commit waits for, or 0 if the mode is off
 * @param strict whether commits keep waiting when no standby is available
 * @param quorum whether any of the replicas can confirm a commit, instead of those that
 * Patroni picks
 */
public record Synchronous(boolean on, int nodeCount, boolean strict, boolean quorum) {

	public static final Choice.Ruled<Boolean> QUORUM = new Choice.Ruled<>("synchronous-quorum", Values.ON_OFF);

	public static final Choice.Ruled<Boolean> STRICT = new Choice.Ruled<>("synchronous-strict", Values.ON_OFF);

	public static final Choice.Ruled<Boolean> MODE = new Choice.Ruled<>("synchronous-mode", Values.ON_OFF);

	public static final Choice.Ruled<Integer> NODE_COUNT = new Choice.Ruled<>("synchronous-node-count",
			Values.numbers(0, 2));

	/**
	 * @throws IllegalArgumentException if the count contradicts the mode
	 */
	public Synchronous {
		if (on ? nodeCount < 1 || nodeCount > 2 : nodeCount != 0) {
			throw new IllegalArgumentException(
					"synchronous mode " + (on ? "on" : "off") + " with " + nodeCount + " synchronous replicas");
		}
		if (quorum && !on) {
			throw new IllegalArgumentException("Quorum commit needs synchronous mode");
		}
	}

	public Synchronous(boolean on, int nodeCount, boolean strict) {
		this(on, nodeCount, strict, false);
	}

	public Synchronous(boolean on, int nodeCount) {
		this(on, nodeCount, false);
	}

	/**
	 * The role that {@code patronictl list} shows for a replica that confirms commits.
	 */
	public String standbyRole() {
		return this.quorum ? "Quorum Standby" : "Sync Standby";
	}

	/**
	 * Reads the mode from the settings. The standby count is ignored if the mode is off.
	 */
	public static Synchronous of(Settings settings) {
		boolean on = settings.value(MODE);
		return new Synchronous(on, on ? settings.value(NODE_COUNT) : 0, on && settings.value(STRICT),
				on && settings.value(QUORUM) && Platform.of(settings).hasQuorumCommit());
	}

	/**
	 * Returns whether commits wait for a failed standby until Patroni drops it. Quorum
	 * commit only waits if no replica is spare.
	 */
	public boolean stalls(Shape shape) {
		return this.on && !(this.quorum && shape.candidates() - 1 > this.nodeCount);
	}

}
