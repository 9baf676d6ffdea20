package dev.pghaadvisor.web.input;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.network.EtcdEndpoint;
import dev.pghaadvisor.request.Printable;

/** Turns a form back into fields, for pages and reports that pass them on. */
public record FormWriter(PostedForm form) {

	private static final Pattern OF_ROWS = Pattern.compile("(unused[.])?(hosts|standby)(\\[.*|Suggested)");

	private static final Pattern OF_LAYOUT = Pattern
		.compile(".*([.]roles|Suggested)|" + PostedForm.ROWS + "|" + PostedForm.LATER);

	static boolean writesRows(String field) {
		return OF_ROWS.matcher(field).matches();
	}

	/** The fields that the user has filled in. */
	Map<String, String> all() {
		FormValues values = this.form.values();
		Map<String, String> fields = TypedInventory.kept(values.only(values::isFilled).without(PostedForm.ROWS));
		fields.remove("addresses", "example");
		fields.putAll(unused());
		if (fields.isEmpty() && this.form.isUntouched()) {
			return fields;
		}
		if (new KeptChoice(this.form).none()) {
			fields.put(KeptChoice.FIELD, "");
		}
		fields.put(PostedForm.ROWS, "yes");
		for (SiteRows site : List.of(this.form.first(), this.form.second())) {
			fields.put(site.prefix() + "Suggested", site.suggested());
			write(site.prefix(), site.rows(), fields);
		}
		return fields;
	}

	/** The hidden fields with what {@link UnusedHosts} has set aside. */
	public Map<String, String> unused() {
		Map<String, String> fields = TypedInventory.kept(this.form.values()
			.only((name) -> name.startsWith(UnusedHosts.PREFIX) || name.equals(UnusedHosts.BACKUPS)));
		for (SiteRows site : List.of(this.form.first(), this.form.second())) {
			write(UnusedHosts.PREFIX + site.prefix(), site.spare(), fields);
		}
		fields.replaceAll((_, value) -> Printable.seen(value));
		return fields;
	}

	private static void write(String prefix, List<HostRow> rows, Map<String, String> fields) {
		for (int index = 0; index < rows.size(); index++) {
			String start = SiteRows.name(prefix, index) + ".";
			// Even an empty name marks a row.
			fields.put(start + "name", "");
			rows.get(index).filled().forEach((id, value) -> fields.put(start + id, value));
			fields.put(start + StatedRoles.FIELD, String.join(", ", rows.get(index).roleIds()));
		}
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
		fields.keySet().removeIf((name) -> this.form.sites().size() == 1 && name.startsWith(SiteRows.SECOND + "["));
		fields.keySet().removeIf((name) -> name.startsWith(UnusedHosts.PREFIX));
		return withAddresses ? fields : anonymous(fields);
	}

	/** Blanks every name and address, but keeps the layout. */
	static Map<String, String> anonymous(Map<String, String> entered) {
		Map<String, String> fields = new LinkedHashMap<>(entered);
		// An empty name would mean "None".
		fields.remove(KeptChoice.FIELD);
		fields.replaceAll(FormWriter::anonymous);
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
