package dev.pghaadvisor.component.addons;

import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.PreloadedLibraries;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.Library;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.settings.PostgresSettings.Scope;
import dev.pghaadvisor.plan.settings.PostgresSettings.Setting;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.rules.Words;
import dev.pghaadvisor.text.Message;

/** Extensions that PostgreSQL loads at startup. */
public final class Extensions extends Component {

	/**
	 * Returns the names of the libraries to preload. The list is empty unless the user
	 * asked for extensions.
	 */
	public static List<String> names(ClusterPlan plan) {
		return new PreloadedLibraries(plan).names();
	}

	/** Returns whether the hosts get TimescaleDB without its licensed features. */
	public static boolean hasApacheTimescale(ClusterPlan plan) {
		return !names(plan).isEmpty() && plan.inventory()
			.get(InventoryFields.PRELOAD_LIBRARIES)
			.stream()
			.anyMatch(Library::isApacheTimescale);
	}

	private static List<String> names(Inventory inventory) {
		return inventory.get(InventoryFields.PRELOAD_LIBRARIES).stream().map(Library::name).distinct().toList();
	}

	public Extensions() {
		super("extensions", Phase.OPTION);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return settings.value(PostgresSettings.PRELOAD);
	}

	@Override
	public void configure(HostView host, HostFiles.Builder files) {
		install(host, files);
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (host.is(Role.POSTGRESQL)) {
			host.plan()
				.inventory()
				.get(InventoryFields.PRELOAD_LIBRARIES)
				.forEach((library) -> library.packageFor(host.platform()).ifPresent(files::packages));
		}
	}

	@Override
	public List<Setting> settings(Advice advice, Shape shape, Inventory inventory) {
		List<String> names = names(inventory);
		List<Setting> settings = new ArrayList<>();
		if (!names.isEmpty()) {
			settings.add(new Setting("shared_preload_libraries", String.join(",", names),
					Message.of("setting.preload-libraries"), Scope.DCS));
		}
		if (names.contains("pg_stat_statements")) {
			settings.add(new Setting("pg_stat_statements.track_utility", "off", Message.of("setting.track-utility"),
					Scope.DCS));
		}
		if (names.contains("pg_cron")) {
			settings.add(new Setting("cron.database_name", inventory.database().value(),
					Message.of("setting.cron-database"), Scope.DCS));
			settings
				.add(new Setting("cron.use_background_workers", "on", Message.of("setting.cron-workers"), Scope.DCS));
		}
		return settings;
	}

	@Override
	public List<Finding> concerns(ClusterPlan plan) {
		if (hasApacheTimescale(plan)) {
			return List.of(Finding.risk("timescaledb-is-the-apache-edition",
					new Words(Message.of("timescale"),
							Message.of("timescale.change", plan.shape().platform().postgresql()),
							Message.of("timescale.because"))));
		}
		return (isIn(plan.shape(), plan.advice().settings()) && names(plan).isEmpty() && !plan.inventory().isExample())
				? List.of(Finding.risk("no-library-is-listed", Words.of("no-library"))) : List.of();
	}

}
