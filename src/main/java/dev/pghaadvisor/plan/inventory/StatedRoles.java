package dev.pghaadvisor.plan.inventory;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.yaml.Nearest;
import dev.pghaadvisor.yaml.PlainText;
import org.jspecify.annotations.Nullable;

/**
 * The roles that an inventory gives its hosts.
 *
 * @param hosts each host's {@linkplain Nodes#ASSIGNED assigned} roles, which are empty if
 * the host states none
 * @param inventory the inventory, with a separate backup host moved from the list to its
 * own fields
 */
public record StatedRoles(List<Set<Role>> hosts, Map<String, Object> inventory) {

	public static final String FIELD = "roles";

	/** The only roles that a backup host can combine. */
	public static final Set<Role> SHARED = Set.of(Role.ETCD, Role.PGBACKREST);

	private static final List<String> VALID = Arrays.stream(Role.values()).map(Role::id).toList();

	/** Other words that people use for a role. */
	private static final Map<String, Role> SYNONYMS = Map.of("postgres", Role.POSTGRESQL, "patroni", Role.POSTGRESQL,
			"db", Role.POSTGRESQL, "database", Role.POSTGRESQL, "replica", Role.POSTGRESQL, "witness", Role.ETCD,
			"backup", Role.PGBACKREST);

	/** More hosts than any layout has. */
	private static final int MOST = 50;

	/**
	 * @throws InvalidInventoryException if a role doesn't exist or can't be combined with
	 * another
	 */
	public static StatedRoles of(Map<String, ?> given) {
		Map<String, Object> inventory = new LinkedHashMap<>(given);
		List<?> listed = (given.get("hosts") instanceof List<?> list) ? list : List.of();
		List<InputError> errors = new ArrayList<>();
		List<Set<Role>> hosts = new ArrayList<>();
		boolean hasBackups = false;
		for (int index = 0; index < listed.size() && errors.size() < MOST; index++) {
			String field = "hosts[" + index + "]." + FIELD;
			Map<?, ?> host = (listed.get(index) instanceof Map<?, ?> map) ? map : Map.of();
			Set<Role> roles = read(field, host.get(FIELD), errors);
			boolean backups = roles.contains(Role.PGBACKREST);
			if (backups && (hasBackups || roles.equals(SHARED) && WitnessBackups.isElsewhere(given, host))) {
				errors.add(refusal(field, "backups.twice"));
			}
			else if (backups && !roles.equals(SHARED) && (roles.size() > 1 || index < listed.size() - 1)) {
				errors.add(refusal(field, (roles.size() > 1) ? "backups.shared-host" : "backups.last"));
			}
			else if (roles.equals(Set.of(Role.PGBACKREST))) {
				inventory.put("hosts", listed.subList(0, index));
				InventoryFields.OF_BACKUP_HOST.forEach((ofCluster, ofHost) -> Optional.ofNullable(host.get(ofHost.id()))
					.ifPresent((value) -> inventory.put(ofCluster.id(), value)));
			}
			else if (!roles.isEmpty() && Collections.disjoint(roles, Nodes.ASSIGNED)) {
				errors.add(new InputError(field, Message.of("hosts.helper-alone"),
						List.of(Message.of("valid.main-role"))));
			}
			else {
				roles.retainAll(Nodes.ASSIGNED);
				hosts.add(roles);
			}
			hasBackups |= backups;
		}
		if (!errors.isEmpty()) {
			throw new InvalidInventoryException(errors);
		}
		return new StatedRoles(hosts, inventory);
	}

	private static InputError refusal(String field, String key) {
		return new InputError(field, Message.of(key), List.of(Message.of("backups.roles")));
	}

	/**
	 * Returns whether a listed host has the roles of a witness that keeps the backups.
	 */
	public static boolean sharesBackups(@Nullable Object host) {
		return host instanceof Map<?, ?> fields && read(FIELD, fields.get(FIELD), new ArrayList<>()).equals(SHARED);
	}

	private static Set<Role> read(String field, @Nullable Object given, List<InputError> errors) {
		Set<Role> roles = EnumSet.noneOf(Role.class);
		String text = (given instanceof List<?> list)
				? list.stream().map(String::valueOf).collect(Collectors.joining(" ")) : Objects.toString(given, "");
		for (String typed : Typed.list(text.replaceAll("[\\[\\]+/&]", " "))) {
			String word = PlainText.of(typed).toLowerCase(Locale.ROOT);
			Role role = VALID.contains(word) ? Role.values()[VALID.indexOf(word)] : SYNONYMS.get(word);
			if (role == null) {
				errors.add(InputError.among(field,
						Message.of("hosts.unknown-role", Shown.of(word), Nearest.of(word, VALID)), VALID));
				break;
			}
			roles.add(role);
		}
		return roles;
	}

	/** Returns whether the inventory names an etcd that the bundle doesn't install. */
	public boolean existingEtcd() {
		Object endpoints = this.inventory.get(InventoryFields.ETCD_ENDPOINTS.id());
		return endpoints != null && !List.of().equals(endpoints) && !endpoints.toString().isBlank();
	}

}
