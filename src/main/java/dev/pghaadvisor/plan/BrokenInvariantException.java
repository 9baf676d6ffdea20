package dev.pghaadvisor.plan;

import java.util.List;

/** Thrown when parts of a plan contradict each other. */
public final class BrokenInvariantException extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	private final transient List<String> broken;

	BrokenInvariantException(List<String> broken) {
		super(String.join("; ", broken));
		this.broken = List.copyOf(broken);
	}

	/** One line per violated invariant: its name, a colon and the offending values. */
	public List<String> broken() {
		return this.broken;
	}

}
