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
 * @param converted whether the rows come from a paste
 */
public record HostTable(MultiValueMap<String, String> fields, List<String> notes, List<InputError> questions,
		boolean converted) {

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
		return new HostTable(withRows(typed, rows), List.of(), List.of(), false);
	}

	/**
	 * Turns a paste into rows, unless it is a plain list of hosts that are all used.
	 * @param planner plans the cluster for an inventory, or returns null if no design
	 * fits
	 */
	public static HostTable of(MultiValueMap<String, String> typed,
			Function<Map<String, Object>, @Nullable ClusterPlan> planner) {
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
		List<PastedHost> hosts = pasted.hosts()
			.stream()
			.filter((host) -> !host.roles().contains(Role.PGBACKREST))
			.toList();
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
			notes.add((wanted ? "\"%s\" is the backup host." : "\"%s\" is a backup host that these answers don't use.")
				.formatted(backup.title()));
			if (wanted) {
				InventoryFields.OF_BACKUP_HOST
					.forEach((field, ofHost) -> Optional.ofNullable(backup.fields().get(ofHost.id()))
						.ifPresent((value) -> fields.set(field.id(), value)));
			}
			wanted = false;
		}
		return new HostTable(fields, notes, questions, true);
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

	/** Returns whether the user must see the table before a report is created. */
	public boolean needsLook() {
		return !this.questions.isEmpty() || this.fields.containsKey(SHOW)
				|| this.converted && this.fields.containsKey(CONFIRM);
	}

}
