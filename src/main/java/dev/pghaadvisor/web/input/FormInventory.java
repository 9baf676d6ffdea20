package dev.pghaadvisor.web.input;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.inventory.HostRequest;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.yaml.PlainText;

/** The inventory that a form asks for, with defaults in place of empty fields. */
record FormInventory(PostedForm form) {

	private static final String EXAMPLE_VIP = "198.51.100.100/24";

	InventoryRequest request(boolean running) {
		FormValues values = this.form.values();
		for (InventoryField<?> field : PostedForm.SHARED) {
			String own = PostedForm.ofBackupHost(field);
			values = values.isFilled(own) ? values : values.with(own, values.text(field.id()));
		}
		InventoryRequest request = withStandby(TypedInventory.request(values.only(values::isFilled)));
		// An untouched form must give the same cluster as the link that led to it.
		if (this.form.isUntouched() && PostedForm.SHARED.stream().map(InventoryField::id).noneMatch(values::isFilled)) {
			return request;
		}
		SiteRows site = this.form.first();
		// Without endpoints, stated roles would need etcd.
		boolean statesRoles = running || !(site.isSuggested() && site.lacksEtcd());
		return site.rows().isEmpty() ? request
				: request.withHosts(site.positions()
					.mapToObj((index) -> completed(site, index))
					.map((row) -> HostRequest.of(row.filled()).withRoles(statesRoles ? row.roles() : Set.of()))
					.toList());
	}

	private InventoryRequest withStandby(InventoryRequest request) {
		if (this.form.sites().size() == 1) {
			return request.without(List.of(InventoryFields.STANDBY_HOSTS.id()));
		}
		if (request.has(InventoryFields.STANDBY_HOSTS) || this.form.isEmpty() && this.form.second().isSuggested()) {
			return request;
		}
		return request.with(InventoryFields.STANDBY_HOSTS, lines(this.form.second()))
			.withDefaults(this.form.isEmpty() ? Map.of(InventoryFields.STANDBY_VIP.id(), EXAMPLE_VIP) : Map.of());
	}

	/** A second site with the rows' roles and example addresses. */
	Map<String, Object> exampleStandby() {
		SiteRows site = this.form.second();
		List<String> lines = site.positions()
			.filter((index) -> !site.rows().get(index).isBackup() || site.rows().get(index).has("address"))
			.mapToObj((index) -> site.hostName(index) + " " + site.exampleAddress(index) + " roles="
					+ String.join("+", site.rows().get(index).roleIds()))
			.toList();
		return Map.of(InventoryFields.STANDBY_HOSTS.id(), lines, InventoryFields.STANDBY_VIP.id(), EXAMPLE_VIP);
	}

	private HostRow completed(SiteRows site, int index) {
		HostRow row = site.rows().get(index).orElse("name", site.hostName(index));
		for (InventoryField<?> field : PostedForm.SHARED) {
			row = row.orElse(field.id(), this.form.text(field.id()));
		}
		return row;
	}

	private String lines(SiteRows site) {
		return site.positions().filter((index) -> isUsed(site.rows().get(index))).mapToObj((index) -> {
			HostRow row = completed(site, index).orElse("address", site.exampleAddress(index));
			return word(row, "name") + " " + word(row, "address")
					+ Stream.of("sshAddress", "sshPort", "sshUser", "interface")
						.filter(row::has)
						.map((id) -> " " + id + "=" + word(row, id))
						.collect(Collectors.joining())
					+ " roles=" + String.join("+", row.roleIds());
		}).collect(Collectors.joining("\n"));
	}

	/**
	 * A separator becomes a character that no field accepts, so that the value stays one
	 * word.
	 */
	private static String word(HostRow row, String id) {
		return PlainText.of(row.value(id)).replaceAll("(?U)[\\s,;#=]", "?");
	}

	private static boolean isUsed(HostRow row) {
		return !row.isBackup() || !row.isBlank();
	}

	/** The rows that lack an address or a role. */
	List<InputError> gaps() {
		List<InputError> gaps = new ArrayList<>();
		for (SiteRows site : this.form.sites()) {
			for (int index = 0; index < site.rows().size(); index++) {
				HostRow row = site.rows().get(index);
				if (isUsed(row) && !row.has("address") && !this.form.isEmpty()) {
					gaps.add(new InputError(site.name(index) + ".address",
							Message.of(site.isSecond() ? "hosts.no-standby" : "hosts.no-address"), List.of()));
				}
				if (row.roles().isEmpty()) {
					gaps.add(new InputError(site.name(index) + "." + StatedRoles.FIELD, Message.of("hosts.no-role"),
							List.of()));
				}
			}
		}
		return gaps;
	}

}
