package dev.pghaadvisor.bundle;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.Part;

/**
 * A program or an option: a {@link Part} of plans that also provides files. Its additions
 * to shared files are templates in its folder (see {@link Snippet}).
 */
public interface Component extends Part {

	/** Adds the component's files to a host, with the packages and services they need. */
	default void install(HostView host, HostFiles.Builder files) {
	}

	/** Names of the component's passwords, which {@code prepare.sh} generates. */
	default List<String> secrets() {
		return List.of();
	}

	/**
	 * Top-level files of the bundle: maps each path to a template in the component's
	 * folder.
	 */
	default Map<String, String> adminFiles() {
		return Map.of();
	}

}
