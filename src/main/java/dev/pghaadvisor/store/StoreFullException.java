package dev.pghaadvisor.store;

/** Thrown when the store has reached its report limit. */
public final class StoreFullException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	StoreFullException(long most) {
		super("The store has reached its limit of " + most + " reports (advisor.reports.most).");
	}

}
