package dev.pghaadvisor.report.view;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * What new files will do to a running cluster.
 *
 * @param inputs the answers and inventory fields that differ
 * @param settings the settings of Patroni and PostgreSQL that differ
 * @param postgresql the most that a running member needs: none, reload or restart
 * @param switchovers how often the leader moves, unless it is a host that leaves
 * @param actions what happens on the hosts
 * @param clients what applications notice
 * @param verdicts the requirements that get another verdict
 * @param warnings the warnings that only the new plan has
 * @param refusals what the playbooks can't do. If there is any, there are no commands
 * @param byHand what to do besides the commands
 * @param diff the changed lines, for a cluster without playbooks
 */
public record ClusterChange(Message headline, List<ChangedValue> inputs, List<ChangedValue> settings, String postgresql,
		int switchovers, List<Message> actions, List<Message> clients, List<Message> verdicts, List<Message> warnings,
		List<Message> refusals, List<Message> byHand, List<String> commands, String diff) {

	public ClusterChange {
		if (!refusals.isEmpty() && !commands.isEmpty()) {
			throw new IllegalArgumentException("An impossible change has no commands");
		}
	}

	/**
	 * An input as the form names it.
	 *
	 * @param label empty for a PostgreSQL setting, which the list of settings shows
	 * @param options the labels of the old and the new answer, or none for a typed value
	 */
	public record FormWords(Message label, List<Message> options) {
	}

	/** The inputs that the list of settings doesn't repeat. */
	public List<ChangedValue> otherInputs() {
		return this.inputs.stream().filter((one) -> one.words == null || !one.words.label().isEmpty()).toList();
	}

	/**
	 * A value that differs. A missing one is "-".
	 *
	 * @param sentence says that a host is added or removed
	 */
	public record ChangedValue(String name, String then, String now, Message effect, @Nullable FormWords words,
			@Nullable Message sentence) {

		/**
		 * The keys of the units, by the names of the inventory's fields and Patroni's
		 * settings.
		 */
		private static final Map<String, String> UNITS = Map.of(".*Gb", "change.unit.gb", ".*Mbit", "change.unit.mbit",
				".*Days", "change.unit.days", ".*Seconds|ttl|loop_wait|(retry|primary_start|primary_stop)_timeout",
				"change.unit.seconds", "maximum_lag_on_.*", "change.unit.bytes");

		/** The form's label for an inventory field, or else an empty string. */
		public Message label() {
			if (this.words != null) {
				return this.words.label();
			}
			String[] path = this.name.split(" ");
			return ((path.length == 3) ? InventoryFields.ofHost() : InventoryFields.ofCluster()).stream()
				.filter((field) -> field.id().equals(path[path.length - 1]))
				.map(InventoryField::label)
				.findFirst()
				.orElse(Message.NONE);
		}

		/** The host that the value belongs to, or else an empty string. */
		public String host() {
			return this.name.startsWith("hosts ") ? this.name.split(" ")[1] : "";
		}

		/** What follows a bare number, or else nothing. */
		public Message unit() {
			return UNITS.entrySet()
				.stream()
				.filter((unit) -> this.name.matches(unit.getKey()) && (this.then + this.now).matches("[0-9-]+"))
				.map((unit) -> Message.of(unit.getValue()))
				.findFirst()
				.orElse(Message.NONE);
		}

		public String shown(String arrow) {
			return this.then.equals("-") ? "+ " + this.now
					: this.now.equals("-") ? "- " + this.then : this.then + " " + arrow + " " + this.now;
		}

	}

	/** Returns whether there is anything to run, or to do by hand. */
	public boolean needsWork() {
		return !this.commands.isEmpty() || !this.byHand.isEmpty();
	}

}
