package dev.pghaadvisor.web.input;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.web.hosts.PastedHost;
import dev.pghaadvisor.web.hosts.PastedHosts;
import org.jspecify.annotations.Nullable;

import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.util.StringUtils;

/**
 * The form's fields with pasted hosts turned into rows that the user can check and edit.
 *
 * @param fields all fields of the form
 * @param notes what was skipped or added, one sentence each
 * @param questions what the paste leaves open
 * @param converted whether the rows come from a paste, or got other roles than the page
 * showed
 * @param sheet the rows of the page's form, or null if the fields come from elsewhere
 */
public record HostTable(MultiValueMap<String, String> fields, List<String> notes, List<InputError> questions,
		boolean converted, @Nullable HostSheet sheet) {

	/**
	 * Sent by the page's form. A program that posts hosts is only stopped by a question.
	 */
	public static final String CONFIRM = "confirmHosts";

	/** The button that shows the table, even for a plain list. */
	public static final String SHOW = "showHosts";

	/**
	 * Leaves the hosts as they are, but closes the gaps of rows that the user has
	 * cleared.
	 */
	public static HostTable of(MultiValueMap<String, String> typed) {
		List<Map<String, String>> rows = TypedInventory.rows(typed);
		if (rows.stream().anyMatch((row) -> StringUtils.hasText(row.get(StatedRoles.FIELD)))) {
			rows.removeIf((row) -> !StringUtils.hasText(row.get("name")) && !StringUtils.hasText(row.get("address")));
		}
		return new HostTable(withRows(typed, rows), List.of(), List.of(), false, null);
	}

	/**
	 * Turns a paste into rows, unless it is a plain list of hosts that are all used.
	 * @param planner plans the cluster for an inventory, or returns null if no design
	 * fits
	 */
	public static HostTable of(MultiValueMap<String, String> typed,
			Function<Map<String, Object>, @Nullable ClusterPlan> planner) {
		ClusterPlan advised = typed.containsKey(HostSheet.ROWS) ? advised(typed, planner) : null;
		if (advised != null) {
			return ofRows(typed, advised, planner);
		}
		if (!TypedInventory.isPasted(typed)) {
			return of(typed);
		}
		PastedHosts pasted;
		try {
			pasted = PastedHosts.read(String.valueOf(typed.getFirst(PastedHosts.FIELD)));
		}
		catch (IllegalArgumentException ex) {
			return of(typed);
		}
		ClusterPlan usual = planner.apply(Map.of());
		if (usual == null) {
			return of(typed);
		}
		boolean unstated = pasted.hosts().stream().allMatch((host) -> host.roles().isEmpty());
		boolean existingEtcd = StringUtils.hasText(typed.getFirst(InventoryFields.ETCD_ENDPOINTS.id()));
		List<Set<Role>> byPosition = (unstated && !existingEtcd) ? byPosition(pasted.hosts().size(), planner)
				: List.of();
		boolean unused = !byPosition.isEmpty() && byPosition.size() < pasted.hosts().size();
		if (pasted.isPlain() && !typed.containsKey(SHOW) && !(unused && typed.containsKey(CONFIRM))) {
			return of(typed);
		}
		return convert(typed, pasted, usual.shape(),
				(unstated && !typed.containsKey(CONFIRM) && !typed.containsKey(SHOW)) ? null
						: new RoleProposal(byPosition, usual.shape(), existingEtcd, typed.containsKey("size")));
	}

	private static @Nullable ClusterPlan advised(MultiValueMap<String, String> typed,
			Function<Map<String, Object>, @Nullable ClusterPlan> planner) {
		Map<String, Object> layout = new LinkedHashMap<>(typed.toSingleValueMap());
		layout.keySet().retainAll(Set.of("entry", InventoryFields.ETCD_ENDPOINTS.id()));
		try {
			return planner.apply(layout);
		}
		catch (InvalidInventoryException ex) {
			return planner.apply(Map.of());
		}
	}

	private static HostTable ofRows(MultiValueMap<String, String> typed, ClusterPlan advised,
			Function<Map<String, Object>, @Nullable ClusterPlan> planner) {
		HostSheet shown = new KeptChoice(HostSheet.read(typed)).amongFirst(advised.shape().nodes().databases());
		HostSheet sheet = new UnusedHosts(shown).fittedTo(advised);
		List<String> notes = new ArrayList<>();
		List<InputError> questions = new ArrayList<>();
		boolean unseen = StringUtils.hasText(typed.getFirst(InventoryFields.STANDBY_HOSTS.id()));
		if (TypedInventory.isPasted(typed)) {
			try {
				PastedHosts pasted = PastedHosts.read(sheet.text(PastedHosts.FIELD));
				PastedRows rows = new PastedRows(pasted, advised, sheet.typed());
				sheet = rows.into(sheet.first(), sheet.second(), (hosts) -> byPosition(hosts, planner)).withSharedSsh();
				sheet.typed().remove(PastedHosts.FIELD);
				notes.addAll(rows.notes());
				questions.addAll(rows.questions());
				unseen |= !pasted.isPlain() || pasted.hosts().size() != shown.first().rows().size();
			}
			catch (IllegalArgumentException ex) {
				questions.add(TypedInventory.unreadable(ex));
			}
		}
		unseen |= !sheet.isEmpty() && !(sheet.first().layout().equals(shown.first().layout())
				&& sheet.second().layout().equals(shown.second().layout()));
		String button = typed.getFirst(HostSheet.EDIT);
		sheet = new HostSheet(sheet.typed(), sheet.first().edited(button),
				sheet.second()
					.edited(button)
					.withBackupRow(!sheet.second().rows().isEmpty() && advised.shape().addOns().backupHost()));
		new KeptChoice(sheet).follow(shown.first());
		MultiValueMap<String, String> fields = new SheetFields(sheet).fields();
		if (!Built.isIn(fields)) {
			ImportedNames.makeRoom(fields, advised.inventory());
		}
		return new HostTable(fields, notes, questions, unseen, sheet);
	}

	/** The rows that must be completed before a report is created. */
	public List<InputError> gaps() {
		return (this.sheet != null) ? new SheetFields(this.sheet).gaps() : List.of();
	}

	private static List<Set<Role>> byPosition(int hosts, Function<Map<String, Object>, @Nullable ClusterPlan> planner) {
		try {
			ClusterPlan plan = planner.apply(Map.of("hosts", Collections.nCopies(hosts, Map.of())));
			return (plan != null) ? plan.shape().nodes().roles() : List.of();
		}
		catch (InvalidInventoryException ex) {
			return List.of();
		}
	}

	private static HostTable convert(MultiValueMap<String, String> typed, PastedHosts pasted, Shape usual,
			@Nullable RoleProposal proposal) {
		List<String> notes = new ArrayList<>(pasted.skipped());
		List<PastedHost> hosts = pasted.hosts().stream().filter((host) -> !host.isBackupHost()).toList();
		List<Set<Role>> roles = (proposal != null) ? proposal.complete(hosts, notes)
				: Collections.nCopies(hosts.size(), Set.of());
		List<Map<String, String>> rows = new ArrayList<>();
		List<InputError> questions = new ArrayList<>();
		for (PastedHost host : hosts) {
			if (!host.question().isEmpty()) {
				questions.add(new InputError("hosts[" + rows.size() + "].address", host.question(),
						List.of("the one that the hosts use to reach each other")));
			}
			Map<String, String> row = new LinkedHashMap<>(host.fields());
			row.put(StatedRoles.FIELD,
					roles.get(rows.size()).stream().sorted().map(Role::id).collect(Collectors.joining(", ")));
			rows.add(row);
		}
		if (!pasted.doubt().isEmpty()) {
			questions.add(new InputError("hosts", pasted.doubt(),
					List.of("only one cluster's hosts, and clear the name and address of the others")));
		}
		MultiValueMap<String, String> fields = withRows(typed, rows);
		fields.remove(PastedHosts.FIELD);
		boolean wanted = usual.addOns().backupHost();
		for (PastedHost backup : pasted.hosts()
			.stream()
			.filter((host) -> host.roles().contains(Role.PGBACKREST))
			.toList()) {
			notes.add(PastedRows.note(backup, wanted));
			if (wanted) {
				InventoryFields.OF_BACKUP_HOST
					.forEach((field, ofHost) -> Optional.ofNullable(backup.fields().get(ofHost.id()))
						.ifPresent((value) -> fields.set(field.id(), value)));
			}
			wanted = false;
		}
		return new HostTable(fields, notes, questions, true, null);
	}

	private static MultiValueMap<String, String> withRows(MultiValueMap<String, String> typed,
			List<Map<String, String>> rows) {
		MultiValueMap<String, String> fields = new LinkedMultiValueMap<>(typed);
		fields.keySet().removeIf(TypedInventory::isHostField);
		for (int index = 0; index < rows.size(); index++) {
			String prefix = "hosts[" + index + "].";
			rows.get(index).forEach((name, value) -> fields.set(prefix + name, value));
		}
		return fields;
	}

	/** Returns whether another page sent the rows of the hosts form, as hidden fields. */
	public static boolean isPassedOn(MultiValueMap<String, String> typed) {
		return typed.containsKey(HostSheet.ROWS) && !typed.containsKey(CONFIRM) && !isEdited(typed);
	}

	static boolean isEdited(MultiValueMap<String, String> typed) {
		return typed.containsKey(SHOW) || typed.containsKey(HostSheet.EDIT);
	}

	/** Returns whether the user must see the table before a report is created. */
	public boolean needsLook() {
		return !this.questions.isEmpty() || isEdited(this.fields) || this.converted && this.fields.containsKey(CONFIRM);
	}

}
