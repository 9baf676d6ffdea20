package dev.pghaadvisor.plan;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown when parts of a plan contradict each other. */
public final class BrokenInvariantException extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	private final transient List<Violation> violations;

	BrokenInvariantException(List<Violation> violations) {
		super(violations.stream().map(Violation::toString).collect(Collectors.joining("; ")));
		this.violations = List.copyOf(violations);
	}

	public List<Violation> violations() {
		return this.violations;
	}

	/** An invariant with the values that break it. */
	public record Violation(Invariant invariant, String values) {

		@Override
		public String toString() {
			return this.invariant.name() + ": " + this.values;
		}

	}

}
