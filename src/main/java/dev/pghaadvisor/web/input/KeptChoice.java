package dev.pghaadvisor.web.input;

import java.util.List;
import java.util.Objects;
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
public record KeptChoice(HostSheet sheet) {

	static final String FIELD = InventoryFields.KEPT_HOST.id();

	/**
	 * The rows' names when the page was shown, because the user can rename a row later.
	 */
	static final String SHOWN = "keptChoices";

	/** The hosts that can be an existing server. */
	public List<Option> options() {
		return rows()
			.filter((row) -> this.sheet.first().rows().get(row).roles().containsAll(Set.of(Role.POSTGRESQL, Role.ETCD)))
			.mapToObj((row) -> new Option(row, name(row), Printable.seen(address(row)), row == chosenRow()))
			.toList();
	}

	public boolean none() {
		return this.sheet.text(FIELD).isBlank() && this.sheet.typed().containsKey(FIELD);
	}

	public String names() {
		return rows().mapToObj(this::name).collect(Collectors.joining(","));
	}

	/** Example files need no answer. */
	boolean isMissing() {
		return !this.sheet.isEmpty() && this.sheet.text(FIELD).isBlank() && !none();
	}

	/** Returns -1 if no row is chosen. */
	private int chosenRow() {
		return rows().filter((row) -> name(row).equalsIgnoreCase(this.sheet.text(FIELD).strip()))
			.findFirst()
			.orElse(-1);
	}

	/**
	 * Keeps the choice on its machine after rows were renamed, removed or pasted. If that
	 * machine is gone, the page asks again.
	 * @param submitted the rows before the paste or the button took effect
	 */
	void follow(SiteRows submitted) {
		int row = shownRow();
		this.sheet.typed().remove(SHOWN);
		if (this.sheet.text(FIELD).isBlank() || row < 0 || row >= submitted.rows().size()) {
			return;
		}
		this.sheet.typed().remove(FIELD);
		String address = submitted.rows().get(row).value("address").strip();
		int position = IntStream.range(0, submitted.rows().size())
			.filter((one) -> !Objects.equals(submitted.name(one), this.sheet.text(HostSheet.EDIT)))
			.boxed()
			.toList()
			.indexOf(row);
		rows().filter((one) -> address.isEmpty() ? one == position : address(one).equals(address))
			.findFirst()
			.ifPresent((one) -> this.sheet.typed().set(FIELD, name(one)));
	}

	/**
	 * Moves the existing server up if it would lose its job, because a smaller cluster
	 * keeps the first database hosts.
	 * @param databases the number of database hosts that the answers call for
	 */
	HostSheet amongFirst(int databases) {
		SiteRows site = this.sheet.first();
		int from = this.sheet.typed().containsKey(SHOWN) ? shownRow() : chosenRow();
		if (from < databases || !site.isSuggested() && databases >= 3 || from >= site.rows().size()
				|| !site.followsAnswers()) {
			return this.sheet;
		}
		int to = databases - 1;
		KeptChoice moved = new KeptChoice(
				new HostSheet(this.sheet.typed(), site.swapping(from, to), this.sheet.second()));
		this.sheet.typed().set(FIELD, moved.name(to));
		this.sheet.typed().set(SHOWN, moved.names());
		return moved.sheet;
	}

	/** The chosen row on the submitted page, or -1. */
	private int shownRow() {
		return List.of(this.sheet.text(SHOWN).split(",")).indexOf(this.sheet.text(FIELD));
	}

	private IntStream rows() {
		return IntStream.range(0, this.sheet.first().rows().size());
	}

	/** No valid name has a comma, which separates the names. */
	private String name(int row) {
		return Printable.seen(PlainText.of(this.sheet.name(row))).replace(',', '?');
	}

	private String address(int row) {
		return this.sheet.first().rows().get(row).value("address").strip();
	}

	/** One host to choose. */
	public record Option(int row, String name, String address, boolean chosen) {
	}

}
