package dev.pghaadvisor.web.input;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.yaml.PlainText;

import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.util.StringUtils;

/**
 * Turns the rows of the hosts step into the inventory's form fields.
 */
record SheetFields(HostSheet sheet) {

	MultiValueMap<String, String> fields(boolean running) {
		MultiValueMap<String, String> fields = new LinkedMultiValueMap<>(this.sheet.typed());
		fields.keySet().removeIf(TypedInventory::isHostField);
		HostSheet.SHARED.stream()
			.filter((field) -> this.sheet.text(HostSheet.ofBackupHost(field)).isBlank())
			.forEach((field) -> fields.set(HostSheet.ofBackupHost(field), this.sheet.text(field.id())));
		InventoryFields.ofCluster()
			.stream()
			.filter((field) -> !StringUtils.hasText(fields.getFirst(field.id())))
			.forEach((field) -> fields.remove(field.id()));
		SiteRows first = this.sheet.first();
		// An untouched form must give the same cluster as the link that led to it.
		boolean untouched = first.isUntouched() && this.sheet.second().isUntouched()
				&& HostSheet.SHARED.stream().allMatch((field) -> this.sheet.text(field.id()).isBlank());
		for (int index = 0; !untouched && index < first.rows().size(); index++) {
			String prefix = first.name(index) + ".";
			// Without endpoints, stated roles would need etcd.
			HostRow row = completed(first, index).with(StatedRoles.FIELD,
					(first.isSuggested() && first.lacksEtcd() && !running) ? ""
							: String.join(", ", first.rows().get(index).roleIds()));
			row.values().keySet().stream().filter(row::has).forEach((id) -> fields.set(prefix + id, row.value(id)));
		}
		if (this.sheet.sites().size() == 1) {
			fields.remove(InventoryFields.STANDBY_HOSTS.id());
		}
		else if (this.sheet.text(InventoryFields.STANDBY_HOSTS.id()).isBlank()
				&& !(this.sheet.isEmpty() && this.sheet.second().isSuggested())) {
			fields.set(InventoryFields.STANDBY_HOSTS.id(), lines(this.sheet.second()));
			if (this.sheet.isEmpty() && this.sheet.text(InventoryFields.STANDBY_VIP.id()).isBlank()) {
				fields.set(InventoryFields.STANDBY_VIP.id(), HostSheet.EXAMPLE_VIP);
			}
		}
		return fields;
	}

	private HostRow completed(SiteRows site, int index) {
		HostRow row = site.rows().get(index).orElse("name", site.hostName(index));
		for (InventoryField<?> field : HostSheet.SHARED) {
			row = row.orElse(field.id(), this.sheet.text(field.id()));
		}
		return row;
	}

	private String lines(SiteRows site) {
		return IntStream.range(0, site.rows().size())
			.filter((index) -> isUsed(site.rows().get(index)))
			.mapToObj((index) -> {
				HostRow row = completed(site, index).orElse("address", site.exampleAddress(index));
				return word(row, "name") + " " + word(row, "address")
						+ Stream.of("sshAddress", "sshPort", "sshUser", "interface")
							.filter(row::has)
							.map((id) -> " " + id + "=" + word(row, id))
							.collect(Collectors.joining())
						+ " roles=" + String.join("+", row.roleIds());
			})
			.collect(Collectors.joining("\n"));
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
		for (SiteRows site : this.sheet.sites()) {
			for (int index = 0; index < site.rows().size(); index++) {
				HostRow row = site.rows().get(index);
				if (isUsed(row) && !row.has("address") && !this.sheet.isEmpty()) {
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
