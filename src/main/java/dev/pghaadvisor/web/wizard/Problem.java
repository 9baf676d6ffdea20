package dev.pghaadvisor.web.wizard;

import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.input.FormField;

/**
 * A field that is missing or wrong.
 *
 * @param row the host's label, or {@link Message#NONE} for a field of the cluster
 */
record Problem(Message row, FormField field) {

	Problem with(Message error) {
		return new Problem(this.row,
				new FormField(this.field.name(), this.field.id(), this.field.label(), this.field.hint(),
						this.field.value(), error, this.field.lines(), this.field.sample(), this.field.required()));
	}

}
