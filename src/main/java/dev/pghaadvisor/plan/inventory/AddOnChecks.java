package dev.pghaadvisor.plan.inventory;

import java.util.Collection;
import java.util.List;
import java.util.Objects;

import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.Messages;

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
				rejectExample(InventoryFields.BACKUP_HOST_ADDRESS, Messages.text("backups.elsewhere"));
			}
			rejectExample(InventoryFields.S3_ENDPOINT, "your storage endpoint");
			rejectExample(InventoryFields.S3_BUCKET, "your bucket name");
			rejectExample(InventoryFields.MONITORING_CIDRS,
					"the subnet of your Prometheus server, or change your answer on monitoring");
		}
		this.inventory.find(InventoryFields.S3_ENDPOINT).ifPresent(this::checkRegion);
		this.inventory.find(InventoryFields.S3_BUCKET).ifPresent(this::checkBucket);
		this.inventory.backupHost().filter((host) -> this.shape.extraBackupHost()).ifPresent(this::checkSeparate);
		if (this.shape.addOns().backedUp() && this.inventory.cluster().value().equals("global")) {
			refuse(InventoryFields.CLUSTER, "pgBackRest reserves the name global", "another name");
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
					"The package for " + Shown.of(wanted.name()) + " is for another PostgreSQL version", fitting);
		}
		else if (wanted.name().equals("pgvector") && this.shape.platform().equals(Platform.DEBIAN_12)) {
			refuse(InventoryFields.EXTENSION_PACKAGES, Messages.text("field.packages.debian-12"),
					Messages.text("field.packages.debian-12.enter"));
		}
	}

	private void checkLibrary(Library library) {
		Platform platform = this.shape.platform();
		String name = Shown.of(library.name());
		// Earlier releases accepted any library, and left its installation to the user.
		boolean installed = this.running && library.suggestion(platform.postgresql()).isEmpty();
		if (!library.isKnown() && !installed) {
			refuse(InventoryFields.PRELOAD_LIBRARIES, "No package is known for the library " + name,
					library.suggestion(platform.postgresql())
						.orElse("the library with its package, as library=package"));
		}
		else if (library.isForOtherThan(platform.postgresql())) {
			refuse(InventoryFields.PRELOAD_LIBRARIES, "The package for " + name + " is for another PostgreSQL version",
					library.forMajor(platform.postgresql()));
		}
		else if (library.isApacheTimescale() && platform.equals(Platform.DEBIAN_12)) {
			refuse(InventoryFields.PRELOAD_LIBRARIES,
					"Debian 12 has no TimescaleDB package, so choose PGDG packages or another source",
					"timescaledb=timescaledb-2-postgresql-" + platform.postgresql());
		}
	}

	private void rejectExample(InventoryField<?> field, String valid) {
		Object value = this.inventory.values().get(field);
		if (value != null && value.equals(Inventory.example(this.shape).get(field))) {
			refuse(field, "This value is missing or is still set to the example", valid);
		}
	}

	private void checkSeparate(HostEntry backup) {
		String shared = "The backup host must be outside the cluster, or one failure could destroy both data and backups";
		for (HostEntry host : this.inventory.hosts()) {
			if (host.name().equals(backup.name())) {
				refuse(InventoryFields.BACKUP_HOST_NAME, shared, "a unique name");
			}
			if (host.address().equals(backup.address())) {
				refuse(InventoryFields.BACKUP_HOST_ADDRESS, shared, "the address of another machine");
			}
			else if (ssh(host).equalsIgnoreCase(ssh(backup))) {
				refuse(InventoryFields.BACKUP_HOST_SSH, shared, "the address of another machine");
			}
		}
		if (this.shape.entry() == ClientAccess.KEEPALIVED && backup.address().equals(this.inventory.vip().address())) {
			refuse(InventoryFields.BACKUP_HOST_ADDRESS, "This address is already used as the virtual IP",
					"this host's own address");
		}
	}

	private void checkRegion(S3.Endpoint endpoint) {
		S3.Region region = endpoint.region();
		if (endpoint.host().endsWith(region + ".amazonaws.com")
				&& !region.equals(this.inventory.get(InventoryFields.S3_REGION))) {
			refuse(InventoryFields.S3_REGION, "The endpoint is in a different region", region.value());
		}
	}

	private void checkBucket(S3.Bucket bucket) {
		this.inventory.find(InventoryFields.S3_ENDPOINT)
			.flatMap((endpoint) -> endpoint.without(bucket))
			.ifPresent((endpoint) -> refuse(InventoryFields.S3_ENDPOINT, "The endpoint includes a bucket name",
					endpoint.toString()));
		// pgBackRest rejects dots before 2.58, even with path-style URLs. PGDG is newer.
		Platform platform = this.shape.platform();
		if (bucket.value().contains(".") && !platform.pgdg() && !platform.has("pgbackrest", "2.58")) {
			refuse(InventoryFields.S3_BUCKET, "This platform's pgBackRest can't use a bucket name with dots",
					"a bucket name without dots");
		}
	}

	private static String ssh(HostEntry host) {
		return Objects.toString(host.sshAddress(), host.address().value());
	}

	private void rejectConsoleUrl(InventoryField<?> field, Collection<String> databases) {
		if (databases.contains(CONSOLE)) {
			refuse(field, "PgBouncer reserves the database name pgbouncer", "another name");
		}
	}

	private void refuse(InventoryField<?> field, String message, String valid) {
		if (this.errors.stream().noneMatch((error) -> error.field().startsWith(field.id()))) {
			this.errors.add(new InputError(field.id(), message, List.of(valid)));
		}
	}

}
