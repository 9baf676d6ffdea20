package dev.pghaadvisor.plan.inventory;

import java.util.Collection;
import java.util.List;
import java.util.Objects;

import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.Message;

/**
 * Validates the add-on fields against the rest of the inventory.
 *
 * @param running whether the cluster might already run with this inventory
 * @param errors the errors found so far. Fields with an error aren't checked again
 */
record AddOnChecks(Shape shape, Inventory inventory, boolean running, List<InputError> errors) {

	/** PgBouncer reserves this database name for its admin console. */
	private static final String CONSOLE = "pgbouncer";

	void check() {
		if (!this.inventory.isExample()) {
			if (this.shape.extraBackupHost()) {
				rejectExample(InventoryFields.BACKUP_HOST_ADDRESS, Message.of("backups.elsewhere"));
			}
			rejectExample(InventoryFields.S3_ENDPOINT, Message.of("valid.own-endpoint"));
			rejectExample(InventoryFields.S3_BUCKET, Message.of("valid.own-bucket"));
			rejectExample(InventoryFields.MONITORING_CIDRS, Message.of("valid.prometheus-subnet"));
		}
		this.inventory.find(InventoryFields.S3_ENDPOINT).ifPresent(this::checkRegion);
		this.inventory.find(InventoryFields.S3_BUCKET).ifPresent(this::checkBucket);
		this.inventory.backupHost().filter((host) -> this.shape.extraBackupHost()).ifPresent(this::checkSeparate);
		if (this.shape.addOns().backedUp() && this.inventory.cluster().value().equals("global")) {
			refuse(InventoryFields.CLUSTER, Message.of("field.cluster.global"), Message.of("valid.other-name"));
		}
		this.inventory.find(InventoryFields.PRELOAD_LIBRARIES)
			.ifPresent((libraries) -> libraries.forEach(this::checkLibrary));
		this.inventory.get(InventoryFields.EXTENSION_PACKAGES).forEach(this::checkPackage);
		if (this.shape.addOns().pooled()) {
			rejectConsoleUrl(InventoryFields.DATABASE, List.of(this.inventory.database().value()));
			this.inventory.databaseRoles()
				.forEach((role) -> rejectConsoleUrl(InventoryFields.DATABASE_ROLES, role.databases()));
		}
	}

	private void checkPackage(ExtensionPackage wanted) {
		String fitting = wanted.forMajor(this.shape.platform().postgresql());
		if (!fitting.equals(wanted.name())) {
			refuse(InventoryFields.EXTENSION_PACKAGES,
					Message.of("field.packages.other-version", Shown.of(wanted.name())), Message.plain(fitting));
		}
		else if (wanted.name().equals("pgvector") && this.shape.platform().equals(Platform.DEBIAN_12)) {
			refuse(InventoryFields.EXTENSION_PACKAGES, Message.of("field.packages.debian-12"),
					Message.of("field.packages.debian-12.enter"));
		}
	}

	private void checkLibrary(Library library) {
		Platform platform = this.shape.platform();
		Message name = Shown.of(library.name());
		// Earlier releases accepted any library, and left its installation to the user.
		boolean installed = this.running && library.suggestion(platform.postgresql()).isEmpty();
		if (!library.isKnown() && !installed) {
			refuse(InventoryFields.PRELOAD_LIBRARIES, Message.of("field.libraries.unknown", name),
					library.suggestion(platform.postgresql())
						.map(Message::plain)
						.orElse(Message.of("valid.library-with-package")));
		}
		else if (library.isForOtherThan(platform.postgresql())) {
			refuse(InventoryFields.PRELOAD_LIBRARIES, Message.of("field.packages.other-version", name),
					Message.plain(library.forMajor(platform.postgresql())));
		}
		else if (library.isApacheTimescale() && platform.equals(Platform.DEBIAN_12)) {
			refuse(InventoryFields.PRELOAD_LIBRARIES, Message.of("field.libraries.no-timescale"),
					Message.plain("timescaledb=timescaledb-2-postgresql-" + platform.postgresql()));
		}
	}

	private void rejectExample(InventoryField<?> field, Message valid) {
		Object value = this.inventory.values().get(field);
		if (value != null && value.equals(Inventory.example(this.shape).get(field))) {
			refuse(field, Message.of("input.still-example"), valid);
		}
	}

	private void checkSeparate(HostEntry backup) {
		Message shared = Message.of("backups.inside-cluster");
		for (HostEntry host : this.inventory.hosts()) {
			if (host.name().equals(backup.name())) {
				refuse(InventoryFields.BACKUP_HOST_NAME, shared, Message.of("valid.unique-name"));
			}
			if (host.address().equals(backup.address())) {
				refuse(InventoryFields.BACKUP_HOST_ADDRESS, shared, Message.of("valid.other-machine"));
			}
			else if (ssh(host).equalsIgnoreCase(ssh(backup))) {
				refuse(InventoryFields.BACKUP_HOST_SSH, shared, Message.of("valid.other-machine"));
			}
		}
		if (this.shape.entry() == ClientAccess.KEEPALIVED && backup.address().equals(this.inventory.vip().address())) {
			refuse(InventoryFields.BACKUP_HOST_ADDRESS, Message.of("input.used-as-vip"),
					Message.of("valid.own-address"));
		}
	}

	private void checkRegion(S3.Endpoint endpoint) {
		S3.Region region = endpoint.region();
		if (endpoint.host().endsWith(region + ".amazonaws.com")
				&& !region.equals(this.inventory.get(InventoryFields.S3_REGION))) {
			refuse(InventoryFields.S3_REGION, Message.of("s3.other-region"), Message.plain(region.value()));
		}
	}

	private void checkBucket(S3.Bucket bucket) {
		this.inventory.find(InventoryFields.S3_ENDPOINT)
			.flatMap((endpoint) -> endpoint.without(bucket))
			.ifPresent((endpoint) -> refuse(InventoryFields.S3_ENDPOINT, Message.of("s3.bucket-in-endpoint"),
					Message.plain(endpoint.toString())));
		// pgBackRest rejects dots before 2.58, even with path-style URLs. PGDG is newer.
		Platform platform = this.shape.platform();
		if (bucket.value().contains(".") && !platform.pgdg() && !platform.has("pgbackrest", "2.58")) {
			refuse(InventoryFields.S3_BUCKET, Message.of("s3.dots"), Message.of("valid.bucket-without-dots"));
		}
	}

	private static String ssh(HostEntry host) {
		return Objects.toString(host.sshAddress(), host.address().value());
	}

	private void rejectConsoleUrl(InventoryField<?> field, Collection<String> databases) {
		if (databases.contains(CONSOLE)) {
			refuse(field, Message.of("field.database.pgbouncer"), Message.of("valid.other-name"));
		}
	}

	private void refuse(InventoryField<?> field, Message reason, Message valid) {
		if (this.errors.stream().noneMatch((error) -> error.field().startsWith(field.id()))) {
			this.errors.add(new InputError(field.id(), reason, List.of(valid)));
		}
	}

}
