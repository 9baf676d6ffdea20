package dev.pghaadvisor.web.wizard;

import java.util.List;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.input.FormField;
import dev.pghaadvisor.web.input.FormValues;
import dev.pghaadvisor.web.input.TypedCoverPage;

/** The inputs of the Share dialog, with the values that the user typed. */
record Sharing(FormValues typed) {

	private static final String ADDRESSES = "addresses";

	public List<FormField> header() {
		return List.of(field("purpose", "field.purpose", "field.purpose.hint"),
				field("madeFor", "field.made-for", "field.made-for.hint"),
				field("madeBy", "field.made-by", "field.made-by.hint"));
	}

	/**
	 * Returns whether the report should have examples instead of the user's addresses.
	 */
	public boolean withheld() {
		return !"with".equals(this.typed.first(ADDRESSES));
	}

	/** The inputs that a report with example addresses keeps, for hosts.js. */
	public String harmless() {
		return InventoryFields.ofCluster()
			.stream()
			.filter(InventoryField::isHarmless)
			.map(InventoryField::id)
			.collect(Collectors.joining(" "));
	}

	/** The date of the report that the user is revising, or empty. */
	public String revises() {
		return Printable.seen(this.typed.text(TypedCoverPage.REVISES));
	}

	/** Returns whether the dialog has an input of this name. */
	public boolean asks(String name) {
		return name.equals(ADDRESSES) || name.equals(TypedCoverPage.REVISES)
				|| header().stream().anyMatch((field) -> field.name().equals(name));
	}

	private FormField field(String name, String label, String hint) {
		return new FormField(name, name, Message.of(label), Message.of(hint), Printable.seen(this.typed.text(name)),
				Message.NONE);
	}

}
