package dev.pghaadvisor.web.input;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.network.EtcdEndpoint;

/**
 * The fields of the hosts step that the user has filled in, for pages and reports that
 * pass them on.
 */
record EnteredFields(HostSheet sheet) {

	private static final Pattern OF_ROWS = Pattern.compile("(hosts|standby)(\\[.*|Suggested)|" + HostSheet.ROWS);

	private static final Pattern OF_LAYOUT = Pattern
		.compile(".*([.]roles|Suggested)|" + HostSheet.ROWS + "|" + HostSheet.LATER);

	Map<String, String> all() {
		Map<String, String> fields = TypedInventory.kept(this.sheet.typed());
		fields.entrySet().removeIf((field) -> field.getValue().isBlank() || OF_ROWS.matcher(field.getKey()).matches());
		fields.remove(Built.DESIGN);
		fields.remove("addresses", "example");
		if (fields.isEmpty() && this.sheet.first().isUntouched() && this.sheet.second().isUntouched()) {
			return fields;
		}
		if (new KeptChoice(this.sheet).none() && this.sheet.typed().containsKey(KeptChoice.FIELD)) {
			fields.put(KeptChoice.FIELD, "");
		}
		fields.put(HostSheet.ROWS, "yes");
		for (SiteRows site : List.of(this.sheet.first(), this.sheet.second())) {
			fields.put(site.prefix() + "Suggested", site.suggested());
			fields.putAll(site.fields());
		}
		fields.putAll(new UnusedHosts(this.sheet).fields());
		return fields;
	}

	/**
	 * Leaves out what the plan doesn't use, such as a bucket that was typed before
	 * choosing a backup host.
	 */
	Map<String, String> shared(ClusterPlan plan, boolean withAddresses) {
		Map<String, String> fields = all();
		Set<String> used = plan.record().keySet();
		InventoryFields.ofCluster()
			.stream()
			.filter((field) -> !used.contains(field.id())
					&& !(field == InventoryFields.BACKUP_HOST_NAME && plan.shape().backupsOnWitness()))
			.forEach((field) -> fields.remove(field.id()));
		fields.keySet().removeIf((name) -> this.sheet.sites().size() == 1 && name.startsWith(SiteRows.SECOND + "["));
		fields.keySet().removeIf((name) -> name.startsWith(UnusedHosts.PREFIX));
		return withAddresses ? fields : anonymous(fields);
	}

	/** Blanks every name and address, but keeps the layout. */
	static Map<String, String> anonymous(Map<String, String> entered) {
		Map<String, String> fields = new LinkedHashMap<>(entered);
		// An empty name would mean "None".
		fields.remove(KeptChoice.FIELD);
		fields.replaceAll(EnteredFields::anonymous);
		return fields;
	}

	private static String anonymous(String name, String value) {
		if (name.equals(InventoryFields.ETCD_ENDPOINTS.id())) {
			return EtcdEndpoint.EXAMPLES.stream().map(Object::toString).collect(Collectors.joining(", "));
		}
		boolean harmless = InventoryFields.ofCluster()
			.stream()
			.anyMatch((field) -> field.isHarmless() && field.id().equals(name));
		return (harmless || OF_LAYOUT.matcher(name).matches()) ? value : "";
	}

}
