package dev.pghaadvisor.web.input;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.plan.inventory.HostRequest;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.text.Message;

/** The inventory that a form asks for, with defaults in place of empty fields. */
record FormInventory(PostedForm form) {

	private static final Map<String, String> EXAMPLE_VIP = Map.of(InventoryFields.STANDBY_VIP.id(),
			"198.51.100.100/24");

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
		SiteRows site = this.form.second();
		return request
			.withStandbyHosts(site.positions()
				.filter((index) -> isUsed(site.rows().get(index)))
				.mapToObj((index) -> completed(site, index).orElse("address", site.exampleAddress(index)))
				// A paste can name a site, for which these rows have no input.
				.map((row) -> HostRequest.of(row.with("site", "").filled()).withRoles(row.roles()))
				.toList())
			.withDefaults(this.form.isEmpty() ? EXAMPLE_VIP : Map.of());
	}

	/** Adds a second site with the rows' roles and example addresses. */
	InventoryRequest withExampleStandby(InventoryRequest request) {
		SiteRows site = this.form.second();
		return request.with(EXAMPLE_VIP)
			.withStandbyHosts(site.positions()
				.filter((index) -> !site.rows().get(index).isBackup() || site.rows().get(index).has("address"))
				.mapToObj((index) -> HostRequest
					.of(Map.of("name", site.hostName(index), "address", site.exampleAddress(index)))
					.withRoles(site.rows().get(index).roles()))
				.toList());
	}

	private HostRow completed(SiteRows site, int index) {
		HostRow row = site.rows().get(index).orElse("name", site.hostName(index));
		for (InventoryField<?> field : PostedForm.SHARED) {
			row = row.orElse(field.id(), this.form.text(field.id()));
		}
		return row;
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
