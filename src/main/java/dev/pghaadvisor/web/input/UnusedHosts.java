package dev.pghaadvisor.web.input;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.request.Printable;

import org.springframework.util.MultiValueMap;

/**
 * Sets aside the addresses that the answers have no place for, and brings them back once
 * they do. Meanwhile they travel in hidden fields, which reach no plan and no report.
 */
public record UnusedHosts(HostSheet sheet) {

	/** Precedes the name of a field that is set aside. */
	static final String PREFIX = "unused.";

	/** Marks a backup target that the answers asked for, so that it follows them. */
	static final String BACKUPS = "backupsSuggested";

	/**
	 * Fills the advised cluster with the typed hosts. Rows whose roles the user chose
	 * stay as they are.
	 */
	HostSheet fittedTo(ClusterPlan advised) {
		MultiValueMap<String, String> typed = this.sheet.typed();
		SiteRows shown = this.sheet.first();
		List<Set<Role>> roles = advised.shape().nodes().roles();

		List<HostRow> hosts = spare(SiteRows.FIRST);
		SiteRows first = shown.filling(roles, hosts);
		boolean changed = !shown.rows().isEmpty() && !first.layout().equals(shown.layout());
		SiteRows second = fitStandby(advised, changed ? first : shown.with(List.of()), hosts);
		setAside(SiteRows.FIRST, hosts);

		if (first.isSuggested()) {
			fitBackups(advised.shape(), changed);
		}
		boolean standbyCluster = second.members().size() > 1;
		fit(InventoryFields.STANDBY_VIP, standbyCluster, this.sheet.second().members().size() > 1);
		return new HostSheet(typed, first, second).withStandbyOf(advised);
	}

	/**
	 * @param refilled the first site's rows if they have just changed, which can take
	 * back a host that the standby borrowed
	 * @param hosts the first site's spare rows
	 */
	private SiteRows fitStandby(ClusterPlan advised, SiteRows refilled, List<HostRow> hosts) {
		SiteRows shown = this.sheet.second();
		SiteRows second = shown.with(shown.rows().stream().filter((row) -> !refilled.hasAddressOf(row)).toList());
		List<HostRow> spare = spare(SiteRows.SECOND);
		List<Set<Role>> roles = HostSheet.standbyRoles(advised);
		if (roles.isEmpty()) {
			spare.addAll(0, second.rows());
			second = second.with(List.of());
		}
		else if (spare.isEmpty() && advised.advice().answers().is("sites", "one")) {
			// A standby server in the same site can be one of its spare hosts.
			spare.addAll(hosts.stream().filter((row) -> shown.rows().isEmpty()).limit(1).toList());
		}
		second = second.filling(roles, spare);
		if (!roles.isEmpty() && advised.shape().addOns().backupHost()) {
			second = second
				.with(Stream.concat(second.rows().stream(), spare.stream().filter(HostRow::isBackup)).toList());
			spare.removeIf(HostRow::isBackup);
		}
		else {
			second.rows().stream().filter(HostRow::isBackup).forEach(spare::add);
		}
		setAside(SiteRows.SECOND, spare);
		return second;
	}

	/** A backup target that the user added against our advice stays in use. */
	private void fitBackups(Shape advised, boolean rowsChanged) {
		boolean leftOver = this.sheet.typed().remove(BACKUPS) != null || rowsChanged && advised.backupsOnWitness();
		Map.of(InventoryFields.BACKUP_HOST_ADDRESS, advised.extraBackupHost(), InventoryFields.S3_BUCKET,
				advised.addOns().s3())
			.forEach((field, needed) -> {
				fit(field, needed, leftOver);
				if (needed && !this.sheet.text(field.id()).isBlank()) {
					this.sheet.typed().set(BACKUPS, "yes");
				}
			});
	}

	/** Leaves out the hosts that the user has typed into that site's rows again. */
	private List<HostRow> spare(String site) {
		SiteRows used = site.equals(SiteRows.FIRST) ? this.sheet.first() : this.sheet.second();
		List<HostRow> rows = new ArrayList<>(SiteRows.read(PREFIX + site, this.sheet.typed()).rows());
		rows.removeIf(used::hasAddressOf);
		return rows;
	}

	private void setAside(String site, List<HostRow> rows) {
		this.sheet.typed().keySet().removeIf((name) -> name.startsWith(PREFIX + site + "["));
		this.sheet.typed()
			.setAll(new SiteRows(PREFIX + site, rows.stream().filter((row) -> !row.isBlank()).toList(), "").fields());
	}

	private void fit(InventoryField<?> field, boolean needed, boolean leftOver) {
		String aside = PREFIX + field.id();
		String typed = this.sheet.text(field.id());
		if (needed && this.sheet.typed().containsKey(aside)) {
			this.sheet.typed().set(field.id(), typed.isBlank() ? this.sheet.text(aside) : typed);
			this.sheet.typed().remove(aside);
		}
		else if (!needed && leftOver && !typed.isBlank()) {
			this.sheet.typed().set(aside, typed);
			this.sheet.typed().remove(field.id());
		}
	}

	/** The hidden fields. */
	public Map<String, String> fields() {
		Map<String, String> fields = new LinkedHashMap<>(TypedInventory.kept(this.sheet.typed()));
		fields.keySet().removeIf((name) -> !name.startsWith(PREFIX) && !name.equals(BACKUPS));
		fields.replaceAll((name, value) -> Printable.seen(value));
		return fields;
	}

	/** The typed addresses that no part of a cluster gets. */
	List<String> addresses(Shape shape) {
		List<String> addresses = new ArrayList<>();
		Stream.of(SiteRows.FIRST, SiteRows.SECOND)
			.flatMap((site) -> spare(site).stream())
			.forEach((row) -> addresses.add(row.value("address")));
		boolean vip = shape.entry() == ClientAccess.KEEPALIVED;
		addresses.add(unused(InventoryFields.BACKUP_HOST_ADDRESS, shape.extraBackupHost()));
		addresses.add(unused(InventoryFields.S3_BUCKET, shape.addOns().s3()));
		addresses.add(unused(InventoryFields.VIP, vip));
		addresses.add(unused(InventoryFields.STANDBY_VIP, vip && this.sheet.second().members().size() > 1));
		this.sheet.sites()
			.forEach((site) -> site.rows().forEach((row) -> addresses.removeIf(row.value("address")::equals)));
		return addresses.stream().filter((one) -> !one.isBlank()).map(Printable::of).distinct().toList();
	}

	private String unused(InventoryField<?> field, boolean needed) {
		String typed = this.sheet.text(field.id());
		return needed ? "" : typed.isBlank() ? this.sheet.text(PREFIX + field.id()) : typed;
	}

}
