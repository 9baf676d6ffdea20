package dev.pghaadvisor.web.input;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.yaml.PlainText;

/**
 * The answer to "Which host is your existing server?". It is a host's name, empty for
 * "None", and absent until the user has chosen.
 */
public record KeptChoice(PostedForm form) {

	static final String FIELD = InventoryFields.KEPT_HOST.id();

	/**
	 * The rows' names when the page was shown, because the user can rename a row later.
	 */
	static final String SHOWN = "keptChoices";

	/** The hosts that can be an existing server. */
	public List<Option> options() {
		return rows()
			.filter((row) -> this.form.first().rows().get(row).roles().containsAll(Set.of(Role.POSTGRESQL, Role.ETCD)))
			.mapToObj((row) -> new Option(row, name(row), Printable.seen(address(row)), row == chosenRow()))
			.toList();
	}

	/** Returns -1 unless the chosen row can be an existing server. */
	int chosenOption() {
		return options().stream().filter(Option::chosen).map(Option::row).findFirst().orElse(-1);
	}

	public boolean none() {
		return this.form.text(FIELD).isBlank() && this.form.values().has(FIELD);
	}

	public String names() {
		return rows().mapToObj(this::name).collect(Collectors.joining(","));
	}

	/** Example files need no answer. */
	boolean isMissing() {
		return !this.form.isEmpty() && this.form.text(FIELD).isBlank() && !none();
	}

	/** Returns -1 if no row is chosen. */
	private int chosenRow() {
		return rows().filter((row) -> name(row).equalsIgnoreCase(this.form.text(FIELD).strip())).findFirst().orElse(-1);
	}

	/** The key of the row that was chosen on the submitted page, or empty. */
	private String postedKey() {
		int row = this.form.values().has(SHOWN)
				? List.of(this.form.text(SHOWN).split(",")).indexOf(this.form.text(FIELD)) : chosenRow();
		return (row < 0 || !this.form.values().isFilled(FIELD)) ? "" : SiteRows.name(SiteRows.FIRST, row);
	}

	/**
	 * Moves the existing server up if it would lose its job, because a smaller cluster
	 * keeps the first database hosts.
	 * @param databases the number of database hosts that the answers call for
	 */
	PostedForm amongFirst(int databases) {
		SiteRows site = this.form.first();
		int from = site.positionOf(postedKey());
		boolean stays = from < databases || !site.isSuggested() && databases >= 3 || !site.followsAnswers();
		return stays ? this.form : this.form.with(site.swapping(from, databases - 1), this.form.second());
	}

	/**
	 * Keeps the choice on its machine after rows were renamed, moved, removed or pasted.
	 * If that machine is gone, a page with the question asks it again.
	 */
	PostedForm keptIn(PostedForm edited) {
		int row = edited.first().positionOf(postedKey());
		if (row >= 0) {
			return edited.without(SHOWN).with(FIELD, new KeptChoice(edited).name(row));
		}
		boolean gone = this.form.values().has(SHOWN) && this.form.first().positionOf(postedKey()) >= 0;
		return gone ? edited.without(SHOWN, FIELD) : edited.without(SHOWN);
	}

	private IntStream rows() {
		return this.form.first().positions();
	}

	/** No valid name has a comma, which separates the names. */
	private String name(int row) {
		return Printable.seen(PlainText.of(this.form.first().nameInFiles(row))).replace(',', '?');
	}

	private String address(int row) {
		return this.form.first().rows().get(row).value("address").strip();
	}

	/** One host to choose. */
	public record Option(int row, String name, String address, boolean chosen) {
	}

}
