package dev.pghaadvisor.web.input;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.inventory.OwnSetting;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.inventory.StatedSize;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.hosts.PastedHosts;

/**
 * Converts the inventory between form fields and the API's format. Validation is left to
 * the inventory.
 */
public final class TypedInventory {

	private static final List<String> FIELDS = Stream
		.concat(ids(InventoryFields.ofCluster()).filter((id) -> !id.equals("hosts")), Built.FIELDS.stream())
		.toList();

	private static final List<String> HOST_FIELDS = Stream
		.concat(ids(InventoryFields.ofHost()), Stream.of(StatedRoles.FIELD))
		.toList();

	private static final Pattern HOST_FIELD = Pattern
		.compile("hosts\\[([0-9]{1,4})\\][.](" + String.join("|", HOST_FIELDS) + ")");

	private static final List<String> BESIDE_FIELDS = List.of(PastedHosts.FIELD, "madeFor", "madeBy", "purpose",
			TypedCoverPage.REVISES, "addresses", PostedForm.ROWS, PostedForm.LATER, "hostsSuggested",
			"standbySuggested", "sshUser", "sshPort", KeptChoice.SHOWN, UnusedHosts.BACKUPS);

	private TypedInventory() {
	}

	private static Stream<String> ids(List<InventoryField<?>> fields) {
		return fields.stream().map(InventoryField::id);
	}

	/** Converts form fields to the API's format. */
	static InventoryRequest request(FormValues typed) {
		Map<String, Object> json = new LinkedHashMap<>();
		List<Map<String, String>> hosts = rows(SiteRows.FIRST, typed);
		for (String name : FIELDS) {
			String value = typed.first(name);
			if (value != null && !(value.isBlank() && name.equals(InventoryFields.VIP.id()))) {
				json.put(name, value);
			}
		}
		if (!hosts.isEmpty()) {
			json.put("hosts", hosts);
		}
		return new InventoryRequest(json);
	}

	/** Converts the API's format to form fields. */
	public static Map<String, String> fields(Map<String, Object> json) {
		Map<String, String> fields = new LinkedHashMap<>();
		json.forEach((name, value) -> {
			if (value instanceof List<?> list && name.equals("hosts")) {
				for (int index = 0; index < list.size(); index++) {
					String prefix = "hosts[" + index + "].";
					((Map<?, ?>) list.get(index)).forEach((part, text) -> fields.put(prefix + part,
							(text instanceof List<?> roles) ? assigned(roles) : text.toString()));
				}
			}
			else if (value instanceof List<?> list) {
				fields.put(name, joined(name, list.stream().map(Object::toString).toList()));
			}
			else if (value instanceof Map<?, ?> settings) {
				fields.put(name,
						joined(name,
								settings.entrySet()
									.stream()
									.map((setting) -> OwnSetting.line(setting.getKey(), setting.getValue()))
									.toList()));
			}
			else {
				fields.put(name, value.toString());
			}
		});
		return fields;
	}

	/** Leaves out the roles that follow from the design. */
	private static String assigned(List<?> roles) {
		return roles.stream()
			.map(String::valueOf)
			.filter((role) -> !role.equals(Role.KEEPALIVED.id()) && !role.equals(Role.PGBOUNCER.id()))
			.collect(Collectors.joining(", "));
	}

	/** Joins a list's entries into a single form field value. */
	private static String joined(String name, List<String> entries) {
		boolean lines = InventoryFields.ofCluster()
			.stream()
			.anyMatch((field) -> field.isInLines() && field.id().equals(name));
		return String.join(lines ? "\n" : ", ", entries);
	}

	/**
	 * The fields that describe the hosts and the report, for a page that passes them on.
	 */
	public static Map<String, String> kept(FormValues typed) {
		Map<String, String> kept = typed.toMap();
		kept.keySet()
			.removeIf((name) -> Built.FIELDS.contains(name) || name.equals(StatedSize.FIELD) || !isOfHostsStep(name));
		kept.replaceAll((name, value) -> name.endsWith(StatedRoles.FIELD) ? ticked(name, typed) : value);
		return kept;
	}

	private static boolean isOfHostsStep(String field) {
		String name = field.startsWith(UnusedHosts.PREFIX) ? field.substring(UnusedHosts.PREFIX.length()) : field;
		return FIELDS.contains(name) || BESIDE_FIELDS.contains(name)
				|| HOST_FIELD.matcher(name.replaceFirst("^" + SiteRows.SECOND, SiteRows.FIRST)).matches();
	}

	/** Returns a notice for each unknown field, up to five. */
	public static List<Message> unknown(FormValues typed) {
		return typed.byName()
			.keySet()
			.stream()
			.filter((name) -> !FIELDS.contains(name) && !HOST_FIELD.matcher(name).matches())
			.limit(5)
			.map((name) -> Message.of("input.unknown-field", Printable.of(name)))
			.toList();
	}

	/** Each ticked box sends one value. */
	private static String ticked(String name, FormValues typed) {
		return String.join(", ", typed.all(name));
	}

	/** The fields of each host. */
	static List<Map<String, String>> rows(String site, FormValues typed) {
		List<Map<String, String>> hosts = new ArrayList<>();
		for (int index = 0; typed.has(site + "[" + index + "].name")
				|| typed.has(site + "[" + index + "].address"); index++) {
			Map<String, String> host = new LinkedHashMap<>();
			for (String part : HOST_FIELDS) {
				String name = site + "[" + index + "]." + part;
				String value = typed.first(name);
				if (value != null) {
					host.put(part, part.equals(StatedRoles.FIELD) ? ticked(name, typed) : value);
				}
			}
			hosts.add(host);
		}
		return hosts;
	}

}
