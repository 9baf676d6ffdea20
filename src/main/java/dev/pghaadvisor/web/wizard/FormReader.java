package dev.pghaadvisor.web.wizard;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.input.FormField;
import dev.pghaadvisor.web.input.FormValues;
import dev.pghaadvisor.web.input.TypedInventory;

/** Builds form fields and tracks which errors are shown beside a field. */
final class FormReader {

	private static final Pattern LINE = Pattern
		.compile("(?:databaseRoles|postgresqlSettings|pgHba|logicalSlots|standbyHosts)\\[([0-9]{1,5})\\]");

	/** Fields that have no default, with their examples. */
	private static final Map<String, String> REQUIRED = Map.of("vip", "192.0.2.100", "standbyVip", "198.51.100.100",
			"backupHostAddress", "192.0.2.41", "s3Endpoint", "s3.example.org", "s3Bucket", "example-backups");

	private final ClusterPlan plan;

	private final Map<String, String> values;

	private final FormValues typed;

	private final List<InputError> unplaced;

	private final Predicate<InputError> urgent;

	/**
	 * @param urgent the errors to show even beside a field that is still empty
	 */
	FormReader(ClusterPlan plan, FormValues typed, List<InputError> errors, Predicate<InputError> urgent) {
		this.plan = plan;
		this.values = TypedInventory.fields(plan.inventory().toMap());
		this.typed = typed;
		this.unplaced = new ArrayList<>(errors);
		this.urgent = urgent;
	}

	FormField field(InventoryField<?> field) {
		String name = field.id();
		String example = REQUIRED.getOrDefault(name, (field == InventoryFields.BACKUP_HOST_NAME) ? "backup1" : "");
		String fallback = (field.isDerived() || !example.isEmpty()) ? "" : this.values.getOrDefault(name, "");
		String value = this.typed.text(name);
		if (field == InventoryFields.BALANCER_CIDRS && this.plan.subnets().areProxied()) {
			return field(name, field, value, "192.0.2.0/24");
		}
		// As a value, our suggestion would come back as the user's choice.
		return field(name, field, value, value.isBlank() ? example + fallback : example);
	}

	FormField field(String name, InventoryField<?> field, String value, String sample) {
		boolean required = REQUIRED.containsKey(name) || field == InventoryFields.HOST_ADDRESS
				|| field == InventoryFields.KEPT_HOST
				|| field == InventoryFields.BALANCER_CIDRS && this.plan.subnets().areProxied()
				|| field == InventoryFields.ETCD_ENDPOINTS && this.plan.shape().hasExistingEtcd();
		boolean missing = required && value.isBlank();
		List<Message> errors = take(name).stream()
			.filter((one) -> !missing || this.urgent.test(one))
			.map((one) -> sentence(one, missing && REQUIRED.containsKey(name)))
			.distinct()
			.limit(missing ? 1 : Long.MAX_VALUE)
			.toList();
		return new FormField(name, id(name), field.label(),
				field.hint(this.plan.inventory(), this.plan.advice().settings()), Printable.seen(value),
				Message.joined("\n", errors), field.isInLines(), sample, required);
	}

	FormField field(String name, Message label, Message hint) {
		return new FormField(name, id(name), label, hint, Printable.seen(this.typed.text(name)),
				Message.joined("\n", messages(take(name))));
	}

	/**
	 * Shows a field's errors at another input, which is where the user typed the value.
	 * @param from a regular expression, to whose groups {@code to} can refer
	 */
	void move(String from, String to) {
		this.unplaced.replaceAll((error) -> error.at(error.field().replaceFirst("^" + from + "$", to)));
	}

	private List<InputError> take(String name) {
		List<InputError> mine = this.unplaced.stream()
			.filter((error) -> error.field().equals(name) || error.field().startsWith(name + "["))
			.toList();
		this.unplaced.removeAll(mine);
		return mine;
	}

	/** The errors that no field has taken. */
	List<Message> rest() {
		return messages(this.unplaced);
	}

	static List<Message> messages(List<InputError> errors) {
		return errors.stream().map((error) -> sentence(error, false)).distinct().toList();
	}

	static String id(String name) {
		return name.replaceAll("[\\[\\].]+", "-");
	}

	private static Message sentence(InputError error, boolean empty) {
		if (error.field().equals(InventoryFields.KEPT_HOST.id()) && !error.expected().isEmpty()) {
			return error.sentence().then(Message.of("field.kept-host.choose"));
		}
		Message sentence = error.sentence().when(!empty && !requestSaysAll(error)).then(error.request());
		Matcher line = LINE.matcher(error.field());
		return line.matches() ? Message.of("input.line", Integer.parseInt(line.group(1)) + 1, sentence) : sentence;
	}

	/**
	 * A reason whose key starts with "invalid." adds nothing to a description of the
	 * valid values. It is still needed beside a corrected name, and to identify a list's
	 * entry.
	 */
	private static boolean requestSaysAll(InputError error) {
		return error.reason().key().startsWith("invalid.") && !Shown.isShortenedIn(error.reason())
				&& !error.choices().key().isEmpty() && !error.field().endsWith("]");
	}

}
