package dev.pghaadvisor.web.input;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.request.Printable;

/**
 * Sets aside the addresses that the answers have no place for, and brings them back once
 * they do. Meanwhile they travel in hidden fields, which reach no plan and no report.
 */
record UnusedHosts(PostedForm form) {

	/** Precedes the name of a field that is set aside. */
	static final String PREFIX = "unused.";

	/** Marks a backup target that the answers asked for, so that it follows them. */
	static final String BACKUPS = "backupsSuggested";

	/**
	 * Fills the advised cluster with the typed hosts. Rows whose roles the user chose
	 * stay as they are.
	 */
	PostedForm fittedTo(ClusterPlan advised) {
		SiteRows shown = this.form.first();
		SiteRows first = shown.filling(advised.shape().nodes().roles());
		boolean changed = !shown.rows().isEmpty() && !first.layout().equals(shown.layout());
		SiteRows second = fitStandby(advised, changed ? first : first.with(List.of()));
		FormValues values = first.isSuggested() ? fitBackups(advised.shape(), changed) : this.form.values();
		values = fit(values, InventoryFields.STANDBY_VIP, second.members().size() > 1,
				this.form.second().members().size() > 1);
		return this.form.with(values).with(first, second).withStandbyOf(advised);
	}

	/**
	 * @param refilled the first site, with its rows only if they have just changed, which
	 * can take back a host that the standby borrowed
	 */
	private SiteRows fitStandby(ClusterPlan advised, SiteRows refilled) {
		SiteRows shown = this.form.second();
		SiteRows second = shown.with(shown.rows().stream().filter((row) -> !refilled.hasAddressOf(row)).toList());
		List<Set<Role>> roles = PostedForm.standbyRoles(advised);
		if (roles.isEmpty()) {
			second = second.withSpare(concat(second.rows(), second.spare())).with(List.of());
		}
		else if (shown.spare().isEmpty() && shown.rows().isEmpty() && advised.advice().answers().is("sites", "one")) {
			// A standby server in the same site can be one of its spare hosts.
			second = second.withSpare(refilled.spare().stream().limit(1).toList());
		}
		second = second.filling(roles);
		if (roles.isEmpty() || !advised.shape().addOns().backupHost()) {
			return second.withSpare(concat(second.spare(), second.rows().stream().filter(HostRow::isBackup).toList()));
		}
		return second.with(concat(second.rows(), second.spare().stream().filter(HostRow::isBackup).toList()))
			.withSpare(second.spare().stream().filter((row) -> !row.isBackup()).toList());
	}

	private static List<HostRow> concat(List<HostRow> rows, List<HostRow> more) {
		return Stream.concat(rows.stream(), more.stream()).toList();
	}

	/** A backup target that the user added against our advice stays in use. */
	private FormValues fitBackups(Shape advised, boolean rowsChanged) {
		boolean leftOver = this.form.values().has(BACKUPS) || rowsChanged && advised.backupsOnWitness();
		FormValues values = fit(this.form.values().without(BACKUPS), InventoryFields.BACKUP_HOST_ADDRESS,
				advised.extraBackupHost(), leftOver);
		values = fit(values, InventoryFields.S3_BUCKET, advised.addOns().s3(), leftOver);
		boolean asAdvised = advised.extraBackupHost() && values.isFilled(InventoryFields.BACKUP_HOST_ADDRESS.id())
				|| advised.addOns().s3() && values.isFilled(InventoryFields.S3_BUCKET.id());
		return asAdvised ? values.with(BACKUPS, "yes") : values;
	}

	private static FormValues fit(FormValues values, InventoryField<?> field, boolean needed, boolean leftOver) {
		String name = field.id();
		String aside = PREFIX + name;
		if (needed && values.has(aside)) {
			return values.with(name, values.text(values.isFilled(name) ? name : aside)).without(aside);
		}
		return (!needed && leftOver && values.isFilled(name)) ? values.with(aside, values.text(name)).without(name)
				: values;
	}

	/** The typed addresses that no part of a cluster gets. */
	List<String> addresses(Shape shape) {
		List<String> addresses = new ArrayList<>();
		concat(this.form.first().spare(), this.form.second().spare())
			.forEach((row) -> addresses.add(row.value("address")));
		boolean vip = shape.entry() == ClientAccess.KEEPALIVED;
		addresses.add(unused(InventoryFields.BACKUP_HOST_ADDRESS, shape.extraBackupHost()));
		addresses.add(unused(InventoryFields.S3_BUCKET, shape.addOns().s3()));
		addresses.add(unused(InventoryFields.VIP, vip));
		addresses.add(unused(InventoryFields.STANDBY_VIP, vip && this.form.second().members().size() > 1));
		this.form.sites()
			.forEach((site) -> site.rows().forEach((row) -> addresses.removeIf(row.value("address")::equals)));
		return addresses.stream().filter((one) -> !one.isBlank()).map(Printable::of).distinct().toList();
	}

	private String unused(InventoryField<?> field, boolean needed) {
		return needed ? "" : this.form.text(this.form.values().isFilled(field.id()) ? field.id() : PREFIX + field.id());
	}

}
