package dev.pghaadvisor.lab;

/** One step of a drill. */
sealed interface Step {

	/** An action on hosts. */
	record Act(Action action, Target target) implements Step {
	}

	/** A fixed delay. */
	record Hold(int seconds) implements Step {
	}

	/** A wait for a condition. */
	record Await(Condition condition, int within) implements Step {
	}

	/** A condition that a drill waits for. */
	enum Condition {

		/** Both writers succeed again. */
		WRITES,

		/** One member leads, and all others stream from it. */
		HEALTHY,

		/** The slow client has received its full result. */
		SERVED,

		/** No server has a session of the vanished client any more. */
		GIVEN_UP

	}

}
