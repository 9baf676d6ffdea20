package dev.pghaadvisor.plan.inventory;

import java.util.List;

import dev.pghaadvisor.questionnaire.InputError;

/** Reports all validation errors in an inventory. */
public final class InvalidInventoryException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final transient List<InputError> errors;

	public InvalidInventoryException(List<InputError> errors) {
		super(errors.toString());
		this.errors = List.copyOf(errors);
	}

	/** The errors, in the order in which their fields appear on the form. */
	public List<InputError> errors() {
		return this.errors;
	}

}
