package dev.pghaadvisor.web.wizard;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.text.Messages;
import dev.pghaadvisor.web.hosts.PastedHosts;
import dev.pghaadvisor.web.input.FormField;
import dev.pghaadvisor.web.input.TypedInventory;

import org.springframework.util.MultiValueMap;

/** Builds form fields and tracks which errors are shown beside a field. */
final class FormReader {

	private static final Pattern LINE = Pattern
		.compile("(?:databaseRoles|postgresqlSettings|pgHba|logicalSlots|standbyHosts)\\[([0-9]{1,5})\\]");

	/**
	 * Generic messages that the form omits, because the "Enter ..." hint already covers
	 * them. For a list, the form still shows the message, because it identifies the
	 * invalid entry.
	 */
	private static final Pattern GENERIC_MESSAGE = Pattern
		.compile("(?s)\".*\" is not an? .*|.* is out of range|This is too long");

	/** Fields that have no default, with their examples. */
	private static final Map<String, String> REQUIRED = Map.of("vip", "192.0.2.100", "standbyVip", "198.51.100.100",
			"backupHostAddress", "192.0.2.41", "s3Endpoint", "s3.example.org", "s3Bucket", "example-backups");

	private final ClusterPlan plan;

	private final Map<String, String> values;

	private final MultiValueMap<String, String> typed;

	private final List<InputError> unplaced;

	private final Predicate<InputError> urgent;

	/**
	 * @param urgent the errors to show even beside a field that is still empty
	 */
	FormReader(ClusterPlan plan, MultiValueMap<String, String> typed, List<InputError> errors,
			Predicate<InputError> urgent) {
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
		String value = Objects.toString(this.typed.getFirst(name), "");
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
		String error = take(name).stream()
			.filter((one) -> !missing || this.urgent.test(one))
			.map((one) -> sentence(one, missing && REQUIRED.containsKey(name)))
			.distinct()
			.limit(missing ? 1 : Long.MAX_VALUE)
			.collect(Collectors.joining("\n"));
		return new FormField(name, id(name), field.label(),
				field.hint(this.plan.inventory(), this.plan.advice().settings()), Printable.seen(value), error,
				field.isInLines(), sample, required);
	}

	FormField field(String name, String label, String hint) {
		return new FormField(name, id(name), label, hint,
				Printable.seen(Objects.toString(this.typed.getFirst(name), "")),
				String.join("\n", sentences(take(name))));
	}

	/** The text box for pasted hosts, with any errors in those hosts. */
	FormField pasted() {
		List<String> sentences = TypedInventory.isPasted(this.typed) ? sentences(take("hosts")) : List.of();
		return new FormField(PastedHosts.FIELD, PastedHosts.FIELD, "Names and addresses", "",
				Printable.seen(Objects.toString(this.typed.getFirst(PastedHosts.FIELD), "")),
				String.join("\n", sentences));
	}

	/**
	 * Shows a field's errors at another input, which is where the user typed the value.
	 */
	void move(String from, Function<InputError, String> to) {
		this.unplaced.replaceAll((error) -> error.field().equals(from)
				? new InputError(to.apply(error), error.message(), error.valid()) : error);
	}

	private List<InputError> take(String name) {
		List<InputError> mine = this.unplaced.stream()
			.filter((error) -> error.field().equals(name) || error.field().startsWith(name + "["))
			.toList();
		this.unplaced.removeAll(mine);
		return mine;
	}

	/** The errors that no field has taken. */
	List<String> rest() {
		return sentences(this.unplaced);
	}

	static List<String> sentences(List<InputError> errors) {
		return errors.stream().map((error) -> sentence(error, false)).distinct().toList();
	}

	private static String id(String name) {
		return name.replaceAll("[\\[\\].]+", "-");
	}

	private static String sentence(InputError error, boolean empty) {
		if (error.field().equals(InventoryFields.KEPT_HOST.id()) && !error.valid().isEmpty()) {
			// The form has radio buttons, so there is nothing to enter.
			return error.message() + ". " + Messages.text("field.kept-host.choose");
		}
		Matcher line = LINE.matcher(error.field());
		String where = line.matches() ? "Line " + (Integer.parseInt(line.group(1)) + 1) + ": " : "";
		String enter = String.join(", ", error.valid());
		boolean saysAll = enter.contains(" ") && !error.field().endsWith("]")
				&& GENERIC_MESSAGE.matcher(error.message()).matches();
		return (where + ((saysAll || empty) ? "" : TypedInventory.inWords(error.message()) + ". ")
				+ (enter.isEmpty() ? "" : "Enter " + enter + "."))
			.strip();
	}

}
