package dev.pghaadvisor.plan;

import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.Library;
import dev.pghaadvisor.plan.settings.PostgresSettings;

/**
 * The libraries that a cluster loads at startup.
 *
 * @param plan the cluster
 */
public record PreloadedLibraries(ClusterPlan plan) {

	public List<String> names() {
		return all().map(Library::name).distinct().toList();
	}

	/** Returns whether one of them needs a package that the running cluster lacks. */
	public boolean needPackagesBeyond(ClusterPlan running) {
		return !new PreloadedLibraries(running).packages().containsAll(packages());
	}

	/** Returns whether the running cluster doesn't load one of them yet. */
	public boolean goBeyond(ClusterPlan running) {
		return !new PreloadedLibraries(running).names().containsAll(names());
	}

	private List<String> packages() {
		return all().flatMap((library) -> library.packageFor(this.plan.shape().platform()).stream()).toList();
	}

	private Stream<Library> all() {
		return this.plan.advice().settings().value(PostgresSettings.PRELOAD)
				? this.plan.inventory().get(InventoryFields.PRELOAD_LIBRARIES).stream() : Stream.empty();
	}

}
