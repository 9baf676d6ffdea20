package dev.pghaadvisor.bundle;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.Part;
import dev.pghaadvisor.plan.Phase;

/**
 * A program or option that is a {@link Part} of a plan and also provides files. A
 * component contributes to shared files through templates in its folder (see
 * {@link Snippet}).
 */
public abstract class Component implements Part {

	private final String id;

	private final Phase phase;

	protected Component(String id, Phase phase) {
		this.id = id;
		this.phase = phase;
	}

	@Override
	public final String id() {
		return this.id;
	}

	@Override
	public final Phase phase() {
		return this.phase;
	}

	/**
	 * The component's folder in {@code src/bundle/templates}. Its group is the subpackage
	 * of {@code component}, so {@code component.addons.Backups} has
	 * {@code addons/backups}.
	 */
	public String templates() {
		String subpackage = getClass().getPackageName().substring("dev.pghaadvisor.component.".length());
		return subpackage.split("\\.")[0] + "/" + id();
	}

	/** Adds the component's files to a host, with the packages and services they need. */
	public void install(HostView host, HostFiles.Builder files) {
	}

	/**
	 * Adds the files that a host needs on a platform where the user installs the
	 * programs.
	 */
	public void configure(HostView host, HostFiles.Builder files) {
	}

	/** Names of the component's passwords, which {@code prepare.sh} generates. */
	public List<String> secrets() {
		return List.of();
	}

	/**
	 * Returns the component's top-level bundle files, mapping each path to a template in
	 * the component's folder.
	 */
	public Map<String, String> adminFiles() {
		return Map.of();
	}

	/**
	 * Names of the component's playbooks, which are copied with the files that they
	 * import.
	 */
	public List<String> playbooks() {
		return List.of();
	}

	/** Returns whether the cluster needs the component's {@link Plays}. */
	public boolean needsPlays(Cluster cluster) {
		return true;
	}

	/** Returns the keys that the component adds to topology.json, in a stable order. */
	public Map<String, Object> playValues(Cluster cluster) {
		return Map.of();
	}

	/** Names of the Python programs that the component's playbooks run. */
	public List<String> adminPrograms() {
		return List.of();
	}

}
