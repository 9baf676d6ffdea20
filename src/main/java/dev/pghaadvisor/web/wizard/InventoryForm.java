package dev.pghaadvisor.web.wizard;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.web.hosts.PastedHosts;
import dev.pghaadvisor.web.input.GivenAnswers;
import dev.pghaadvisor.web.input.HostTable;
import dev.pghaadvisor.web.input.TypedInventory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.MultiValueMap;
import org.springframework.util.StringUtils;

/**
 * The inventory form, which keeps the user's input and shows errors beside their fields.
 *
 * @param groups the cluster's fields by form section, or empty if there is nothing to
 * fill in
 * @param hosts the fields for each host
 * @param pasted the text box for pasting a host list
 * @param questions the questions about the hosts
 * @param general errors that aren't tied to a field
 * @param built the entry point and, for a running cluster, its size
 * @param unfolded whether the optional fields contain an error or the user's own hosts
 * @param table whether the hosts have roles, and are shown outside the optional fields
 */
record InventoryForm(Map<String, List<FormField>> groups, List<HostFields> hosts, @Nullable FormField pasted,
		List<QuestionView> questions, List<String> general, Map<String, String> built, boolean unfolded,
		boolean table) {

	/** The cover page, which is not part of the inventory. */
	private static final String REPORT = "REPORT";

	/**
	 * Questions whose answers need more addresses. Users who lack them can change the
	 * answer in place.
	 */
	private static final Set<String> ADD_ONS = Set.of("backups", "monitoring");

	private static final Pattern PASTED = Pattern.compile("hosts(?:\\[([0-9]{1,4})\\][.](?:name|address))?");

	private static final Pattern LINE = Pattern
		.compile("(?:databaseRoles|postgresqlSettings|pgHba|logicalSlots)\\[([0-9]{1,5})\\]");

	/**
	 * Generic messages that the form omits, because the "Enter ..." hint already covers
	 * them. For a list, the form still shows the message, because it identifies the
	 * invalid entry.
	 */
	private static final Pattern GENERIC_MESSAGE = Pattern
		.compile("(?s)\".*\" is not an? .*|.* is out of range|This is too long");

	/** A host's inputs. */
	record HostFields(String legend, List<FormField> fields) {

		HostFields {
			fields = List.copyOf(fields);
		}

	}

	/**
	 * Builds the form from the user's input, falling back to the inventory.
	 * @param plan the plan, or null if no design can be recommended and there is nothing
	 * to fill in
	 */
	static InventoryForm of(@Nullable ClusterPlan plan, MultiValueMap<String, String> typed, List<InputError> errors) {
		if (plan == null) {
			return new InventoryForm(Map.of(), List.of(), null, List.of(), messages(errors, List.of()), Map.of(), false,
					false);
		}
		Reader reader = new Reader(plan, typed, errors);
		FormField pasted = reader.pasted(plan);
		Set<Role> roles = plan.hosts().stream().flatMap((host) -> host.roles().stream()).collect(Collectors.toSet());
		Map<String, List<FormField>> groups = new LinkedHashMap<>();
		reader.asked(InventoryFields.ofCluster(), plan.inventory().values(), roles)
			.forEach((field) -> groups.computeIfAbsent(group(field, plan).name(), (group) -> new ArrayList<>())
				.add(reader.field("", field)));
		groups.put(REPORT,
				List.of(reader.field("madeFor", "For", "The person or group making the decision."),
						reader.field("madeBy", "By", "The person proposing the design."),
						reader.field("purpose", "Purpose", "The application or system that needs the cluster.")));
		List<Map<String, String>> rows = TypedInventory.isPasted(typed) ? List.of() : TypedInventory.rows(typed);
		boolean table = rows.stream().anyMatch((row) -> StringUtils.hasText(row.get(StatedRoles.FIELD)))
				|| plan.advice().given().isPresent() && Built.chosen(typed.toSingleValueMap()).isEmpty()
						&& rows.size() == plan.hosts().size() && !plan.inventory().isExample();
		List<HostFields> hosts = new ArrayList<>();
		// The table's last row is empty, for one more host.
		while (hosts.size() < (table ? rows.size() + 1 : plan.hosts().size())) {
			hosts.add(reader.host(plan, hosts.size(), table,
					!table || rows.size() == plan.hosts().size() && hosts.size() < rows.size(),
					hosts.size() == rows.size()));
		}
		Map<String, String> built = new LinkedHashMap<>(typed.toSingleValueMap());
		built.keySet().retainAll(Built.FIELDS);
		built.putIfAbsent("entry", plan.shape().entry().id());
		// Show all questions once hosts are loaded, so that small changes need no other
		// page.
		boolean loaded = typed.containsKey("hosts[0].name") && !TypedInventory.isPasted(typed);
		boolean wrong = Stream
			.concat(Stream.of("CLUSTER", "NETWORK", "POSTGRESQL", "SIZES", REPORT)
				.flatMap((group) -> groups.getOrDefault(group, List.of()).stream()),
					hosts.stream().flatMap((host) -> host.fields().stream()))
			.anyMatch((field) -> !field.error().isEmpty());
		return new InventoryForm(groups, hosts, pasted,
				QuestionView.all(new GivenAnswers(plan.advice().answers(), built, List.of(), true))
					.filter((one) -> loaded || one.prompt().isAt(Prompt.Place.HOSTS)
							|| ADD_ONS.contains(one.question().id()) && plan.shape().platform().installed())
					.toList(),
				messages(errors, reader.shown), built,
				wrong || loaded && !(table && typed.containsKey(HostTable.CONFIRM) && !typed.containsKey("size")),
				table);
	}

	/** The questions about add-ons, which are always visible. */
	public List<QuestionView> addOns() {
		return this.questions.stream().filter((one) -> ADD_ONS.contains(one.question().id())).toList();
	}

	public List<QuestionView> otherQuestions() {
		return this.questions.stream().filter((one) -> !ADD_ONS.contains(one.question().id())).toList();
	}

	/** The cluster's fields in page order. */
	public List<FormField> fields() {
		return Stream.concat(Stream.ofNullable(this.pasted), this.groups.values().stream().flatMap(List::stream))
			.toList();
	}

	/** Number of invalid entries. */
	public int errors() {
		Stream<FormField> all = Stream.concat(fields().stream(),
				this.hosts.stream().flatMap((host) -> host.fields().stream()));
		return this.general.size() + (int) all.filter((field) -> !field.error().isEmpty()).count();
	}

	/** Users who have said that they run etcd don't have to look for its field. */
	private static InventoryField.Group group(InventoryField<?> field, ClusterPlan plan) {
		return (field == InventoryFields.ETCD_ENDPOINTS
				&& "existing".equals(plan.advice().answers().options().get("etcd"))) ? InventoryField.Group.MAIN
						: field.group();
	}

	private static String runs(Host host) {
		return host.roles().stream().map(Role::id).collect(Collectors.joining(", "));
	}

	private static List<String> messages(List<InputError> errors, List<InputError> shown) {
		return errors.stream()
			.filter((error) -> !shown.contains(error))
			.map((error) -> sentence(error, false))
			.toList();
	}

	private static String sentence(InputError error, boolean empty) {
		Matcher line = LINE.matcher(error.field());
		String where = line.matches() ? "Line " + (Integer.parseInt(line.group(1)) + 1) + ": " : "";
		String enter = String.join(", ", error.valid());
		boolean saysAll = enter.contains(" ") && !error.field().endsWith("]")
				&& GENERIC_MESSAGE.matcher(error.message()).matches();
		return (where + ((saysAll || empty) ? "" : TypedInventory.inWords(error.message()) + ". ")
				+ (enter.isEmpty() ? "" : "Enter " + enter + "."))
			.strip();
	}

	/** Builds form fields and tracks which errors are shown beside a field. */
	private static final class Reader {

		private final Inventory inventory;

		private final Settings settings;

		private final Map<String, String> values;

		private final MultiValueMap<String, String> typed;

		private final List<InputError> errors;

		private final List<InputError> shown = new ArrayList<>();

		Reader(ClusterPlan plan, MultiValueMap<String, String> typed, List<InputError> errors) {
			this.inventory = plan.inventory();
			this.settings = plan.advice().settings();
			this.values = TypedInventory.fields(plan.inventory().toMap());
			this.typed = typed;
			this.errors = errors;
		}

		/** The fields to ask for. Derived fields might not have a value yet. */
		Stream<InventoryField<?>> asked(List<InventoryField<?>> fields, Map<InventoryField<?>, Object> values,
				Set<Role> roles) {
			return fields.stream()
				.filter((field) -> field.isDerived() || values.containsKey(field))
				.filter((field) -> field.isAsked(this.settings, roles));
		}

		/** The text box for pasted hosts, with any errors in those hosts. */
		FormField pasted(ClusterPlan plan) {
			List<String> sentences = new ArrayList<>();
			for (InputError error : TypedInventory.isPasted(this.typed) ? this.errors : List.<InputError>of()) {
				Matcher host = PASTED.matcher(error.field());
				if (host.matches()) {
					this.shown.add(error);
					sentences
						.add(((host.group(1) != null) ? "Host " + (Integer.parseInt(host.group(1)) + 1) + ": " : "")
								+ sentence(error, false));
				}
			}
			String example = plan.hosts()
				.stream()
				.map((host) -> host.name() + " " + host.address())
				.collect(Collectors.joining("\n"));
			return new FormField(PastedHosts.FIELD, PastedHosts.FIELD, "Names and addresses", example,
					Printable.seen(Objects.requireNonNullElse(this.typed.getFirst(PastedHosts.FIELD), "")),
					String.join("\n", sentences), true);
		}

		/**
		 * A host's fields.
		 * @param planned whether the plan has this host. Otherwise the row is new, or the
		 * plan ignores invalid roles
		 */
		HostFields host(ClusterPlan plan, int index, boolean table, boolean planned, boolean last) {
			String prefix = "hosts[" + index + "].";
			int model = planned ? index : 0;
			Set<Role> roles = (planned && !table) ? plan.hosts().get(index).roles()
					: plan.with(Role.KEEPALIVED).isEmpty() ? Set.of() : Set.of(Role.KEEPALIVED);
			List<FormField> fields = new ArrayList<>(
					asked(InventoryFields.ofHost(), plan.inventory().hosts().get(model).values(), roles)
						.map((field) -> planned ? field(prefix, field)
								: field(prefix + field.id(), field.label(), field.hint(this.inventory, this.settings)))
						.toList());
			String assigned = (planned && table) ? plan.hosts()
				.get(index)
				.roles()
				.stream()
				.filter(Nodes.ASSIGNED::contains)
				.map(Role::id)
				.collect(Collectors.joining(", ")) : "";
			fields.add(2, field(prefix + StatedRoles.FIELD, "Roles", "", assigned, false));
			return new HostFields((table && last) ? "Another host"
					: "Host " + (index + 1) + (table ? "" : ": " + runs(plan.hosts().get(index))), fields);
		}

		FormField field(String prefix, InventoryField<?> field) {
			String name = prefix + field.id();
			return field(name, field.label(), field.hint(this.inventory, this.settings),
					(field.isDerived() || (field == InventoryFields.VIP && this.inventory.isExample())) ? ""
							: this.values.getOrDefault(name, ""),
					field.isInLines());
		}

		FormField field(String name, String label, String hint) {
			return field(name, label, hint, "", false);
		}

		private FormField field(String name, String label, String hint, String fallback, boolean lines) {
			List<InputError> mine = this.errors.stream()
				.filter((error) -> !this.shown.contains(error))
				.filter((error) -> error.field().equals(name) || error.field().startsWith(name + "["))
				.toList();
			this.shown.addAll(mine);
			String value = this.typed.getFirst(name);
			return new FormField(name, name.replaceAll("[\\[\\].]+", "-"), label, hint,
					(value != null) ? Printable.seen(value) : fallback,
					String.join("\n",
							mine.stream()
								.map((error) -> sentence(error, name.equals("vip") && "".equals(value)))
								.toList()),
					lines);
		}

	}

}
