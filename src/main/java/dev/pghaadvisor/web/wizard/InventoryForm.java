package dev.pghaadvisor.web.wizard;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.KeptServer;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.ImportedRole;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.hosts.PastedHosts;
import dev.pghaadvisor.web.input.CarriedOver;
import dev.pghaadvisor.web.input.Draft;
import dev.pghaadvisor.web.input.FormField;
import dev.pghaadvisor.web.input.FormValues;
import dev.pghaadvisor.web.input.FormWriter;
import dev.pghaadvisor.web.input.KeptChoice;
import dev.pghaadvisor.web.input.PostedForm;

/**
 * The inventory form, which keeps the user's input and shows errors beside their fields.
 *
 * @param groups the cluster's fields by form section
 * @param hosts the rows of the first site
 * @param standby the rows of the second site
 * @param questions the questions about the hosts
 * @param general errors that aren't tied to a field
 * @param built the entry point and, for a running cluster, its size
 */
record InventoryForm(Map<String, List<FormField>> groups, List<HostFields> hosts, List<HostFields> standby,
		List<QuestionView> questions, List<Message> general, Map<String, String> built, Map<String, String> unused,
		PostedForm sheet) {

	/**
	 * Questions that decide which addresses the form needs, so users can change them in
	 * place.
	 */
	private static final Set<String> IN_PLACE = Set.of("backups", "monitoring", "second-site");

	private static final List<String> FOLDED = List.of("SSH", "BACKUPS", "CLUSTER", "NETWORK", "POSTGRESQL", "SIZES",
			"SCHEDULE");

	/** The sections that a field's name decides, instead of its group. */
	private static final Map<String, String> SECTIONS = Map.of("vip|applicationCidrs", "ACCESS", "databaseMemoryGb",
			"HARDWARE", "standbyVip", "STANDBY_VIP", "standbyHosts", "STANDBY_LINES", "backupHost(Name|Address)",
			"BACKUP_HOST", "backupHostSsh.*", "BACKUP_SSH", "s3.*", "S3", "backup(Time|Retention|Link).*", "SCHEDULE",
			"cluster|database|applicationUser", "NAMES", "interface", "NETWORK");

	private static final Map<String, String> SECTION_BY_FIELD = InventoryFields.ofCluster()
		.stream()
		.flatMap((field) -> SECTIONS.keySet()
			.stream()
			.filter(field.id()::matches)
			.map((ids) -> Map.entry(field.id(), SECTIONS.get(ids))))
		.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

	static InventoryForm of(Draft draft, ClusterPlan plan, Predicate<InputError> urgent) {
		PostedForm sheet = draft.form(plan);
		List<InputError> errors = draft.errors();
		FormValues typed = sheet.values();
		FormReader reader = new FormReader(plan, typed, errors, urgent);
		Map<String, List<FormField>> groups = new LinkedHashMap<>();
		groups.put("PASTED", List.of(reader.field(PastedHosts.FIELD, Message.of("field.pasted"), Message.NONE)));
		moveToRows(sheet, reader);
		List<HostFields> hosts = HostFields.of(sheet.first(), plan, reader);
		List<HostFields> standby = HostFields.of(sheet.second(), plan, reader);
		InventoryFields.ofCluster()
			.stream()
			.filter((field) -> isAsked(field, plan, sheet))
			.forEach((field) -> groups.computeIfAbsent(section(field, plan), (group) -> new ArrayList<>())
				.add(reader.field(field)));
		groups.put("SSH",
				PostedForm.SHARED.stream()
					.map((field) -> reader.field(field.id(), field, sheet.text(field.id()),
							(field == InventoryFields.HOST_SSH_PORT) ? "22" : ""))
					.toList());
		groups.put("REPORT",
				new Sharing(typed).header()
					.stream()
					.map((field) -> reader.field(field.name(), field.label(), field.hint()))
					.toList());
		Map<String, String> built = typed.only(Built.FIELDS::contains).toMap();
		built.putIfAbsent("entry", plan.shape().entry().id());
		// A loaded file has settled every answer, so small changes need no other page.
		boolean loaded = (draft.given().running() || typed.has(CarriedOver.FIELD)) && !sheet.isEmpty();
		List<QuestionView> questions = QuestionView.all(draft.given().with(plan.advice().answers()))
			.filter((one) -> switch (one.question().id()) {
				case "backups" -> true;
				case "monitoring" -> plan.shape().platform().installed();
				case "second-site" -> !standby.isEmpty() && one.matters();
				default -> loaded || one.prompt().isAt(Prompt.Place.HOSTS);
			})
			.toList();
		return new InventoryForm(groups, hosts, standby, questions, reader.rest(), built, unused(plan, sheet, errors),
				sheet);
	}

	/** The form of a draft that has a design, in which an empty field is an error too. */
	static InventoryForm withAllErrors(Draft draft) {
		ClusterPlan plan = Objects.requireNonNull(draft.recommendation().plan());
		return of(draft, plan, (error) -> true);
	}

	/**
	 * The inventory has another name for the second site's rows, and knows each host's
	 * SSH details as its own.
	 */
	private static void moveToRows(PostedForm sheet, FormReader reader) {
		PostedForm.SHARED.stream()
			.filter((field) -> sheet.text(PostedForm.ofBackupHost(field)).isBlank())
			.forEach((field) -> reader.move(PostedForm.ofBackupHost(field), field.id()));
		String lines = InventoryFields.STANDBY_HOSTS.id();
		if (!sheet.text(lines).isBlank()) {
			return;
		}
		String rows = sheet.second().prefix();
		reader.move(lines, sheet.second().name(0) + "." + StatedRoles.FIELD);
		reader.move(lines + "(\\[\\d+])", rows + "$1.address");
		reader.move(lines + "(\\[.+)", rows + "$1");
	}

	private static boolean isAsked(InventoryField<?> field, ClusterPlan plan, PostedForm sheet) {
		// The style sheet shows these as the selection changes, which needs no script.
		if (field.id().startsWith("backup") || field.id().startsWith("s3")
				|| field == InventoryFields.MONITORING_CIDRS && plan.shape().platform().installed()) {
			return true;
		}
		if (field == InventoryFields.KEPT_HOST) {
			// A refused name stays in view, so that the user can choose "None".
			return KeptServer.obstacle(plan).isEmpty() || !sheet.text(field.id()).isBlank();
		}
		Set<Role> roles = plan.hosts().stream().flatMap((host) -> host.roles().stream()).collect(Collectors.toSet());
		return (field.isDerived() || plan.inventory().values().containsKey(field))
				&& field.isAsked(plan.advice().settings(), roles)
				&& (field != InventoryFields.STANDBY_VIP || sheet.second().members().size() > 1);
	}

	private static String section(InventoryField<?> field, ClusterPlan plan) {
		if (field == InventoryFields.KEPT_HOST) {
			return "KEPT";
		}
		// Users who have said that they run etcd don't have to look for its field.
		if (field == InventoryFields.ETCD_ENDPOINTS && plan.advice().answers().is("etcd", "existing")) {
			return InventoryField.Group.MAIN.name();
		}
		// A name must match the hosts, so it stays in view.
		if (field == InventoryFields.INTERFACE && !plan.inventory().networkInterface().isAuto()) {
			return "HARDWARE";
		}
		if (field == InventoryFields.BALANCER_CIDRS) {
			return plan.subnets().areProxied() ? "ACCESS" : "NETWORK";
		}
		// An import brings the real names, so these two are extras.
		if ((field == InventoryFields.DATABASE || field == InventoryFields.APPLICATION_USER)
				&& ImportedRole.isAsked(plan.advice().settings())) {
			return "CLUSTER";
		}
		return SECTION_BY_FIELD.getOrDefault(field.id(), field.group().name());
	}

	/**
	 * What the user typed for hosts or a VIP that these answers have no use for. The form
	 * keeps it for when the answers change back.
	 */
	private static Map<String, String> unused(ClusterPlan plan, PostedForm sheet, List<InputError> errors) {
		Map<String, String> unused = new FormWriter(sheet).unused();
		List<InventoryField<?>> fields = new ArrayList<>(
				List.of(InventoryFields.VIP, InventoryFields.INTERFACE, InventoryFields.VIRTUAL_ROUTER_ID));
		if (sheet.second().members().size() > 1) {
			fields.add(InventoryFields.STANDBY_VIP);
		}
		for (InventoryField<?> field : fields) {
			String typed = sheet.text(field.id());
			// The user couldn't correct a hidden value.
			boolean valid = errors.stream().noneMatch((error) -> error.field().startsWith(field.id()));
			if (!typed.isBlank() && valid && !isAsked(field, plan, sheet)) {
				unused.put(field.id(), Printable.seen(typed));
			}
		}
		return unused;
	}

	public List<FormField> group(String name) {
		return this.groups.getOrDefault(name, List.of());
	}

	/** Returns whether a section has a value or an error. */
	public boolean uses(String name) {
		return group(name).stream().anyMatch((field) -> !field.value().isEmpty() || !field.error().isEmpty());
	}

	/**
	 * The first cluster's rows by site. The only key is empty unless it spans three
	 * sites.
	 */
	public Map<String, List<HostFields>> bySite() {
		return this.hosts.stream()
			.collect(Collectors.groupingBy(HostFields::site, LinkedHashMap::new, Collectors.toList()));
	}

	public KeptChoice kept() {
		return new KeptChoice(this.sheet);
	}

	public List<HostFields> rows() {
		return Stream.concat(this.hosts.stream(), this.standby.stream()).toList();
	}

	public List<QuestionView> question(String id) {
		return this.questions.stream().filter((one) -> one.question().id().equals(id)).toList();
	}

	public List<QuestionView> otherQuestions() {
		return this.questions.stream().filter((one) -> !IN_PLACE.contains(one.question().id())).toList();
	}

	/** The hosts' fields, followed by the cluster's. */
	public List<FormField> inputs() {
		return Stream.concat(rows().stream().map(HostFields::fields), this.groups.values().stream())
			.flatMap(List::stream)
			.toList();
	}

	/**
	 * Returns whether the user has yet to enter the backup host that the answers ask for.
	 */
	public boolean lacksBackupHost() {
		return group("BACKUP_HOST").stream()
			.anyMatch((field) -> field.required() && field.value().isBlank() && !field.error().isEmpty());
	}

	/**
	 * Returns whether the optional fields have a value or an error, which must be seen.
	 */
	public boolean unfolded() {
		return FOLDED.stream().anyMatch(this::uses);
	}

	/** The fields with an error, in the order of {@link #inputs()}. */
	public List<Problem> problems() {
		return inputs().stream().filter((field) -> !field.error().isEmpty()).map(this::problem).toList();
	}

	Problem problem(FormField field) {
		return new Problem(rows().stream()
			.filter((host) -> field.name().startsWith(host.name() + "."))
			.map(HostFields::legend)
			.findFirst()
			.orElse(Message.NONE), field);
	}

	/** Number of invalid entries. */
	public int errors() {
		return this.general.size() + problems().size();
	}

}
