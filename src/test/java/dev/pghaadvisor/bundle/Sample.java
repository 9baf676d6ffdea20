package dev.pghaadvisor.bundle;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.review.Reviews;

/**
 * A bundle for tests: a persona's, or a variant with files that no persona has.
 *
 * @param name the name of its golden file
 * @param persona the persona whose answers it starts from
 * @param changes the answers that differ
 * @param inventory the fields that differ from the example
 */
record Sample(String name, Persona persona, Map<String, String> changes, Map<String, Object> inventory) {

	static final Sample IMPORT = new Sample("import", Persona.WIKI, Map.of("existing-data", "other"));

	static final Sample STANDBY = new Sample("standby", Persona.MONITORING,
			Map.of("sites", "two", "rpo", "seconds", "backups", "host"));

	/**
	 * Also has more roles, huge pages, a watchdog and a change of design, which each add
	 * tasks.
	 */
	static final Sample EXISTING_ETCD = new Sample("existing-etcd", Persona.BRANCH_OFFICE,
			Map.of("etcd", "existing", "watchdog", "softdog"),
			Map.of("etcdEndpoints", List.of("https://etcd1.example.org:2379"), "size", "full-2db_haproxy",
					"formerDesign", "simple", "databaseRoles", List.of("feed app"), "databaseMemoryGb", 64));

	static final Sample RHEL = new Sample("rhel", Persona.BRANCH_OFFICE, Map.of("platform", "rhel-9"));

	private static final Map<Sample, Bundle> BUNDLES = new ConcurrentHashMap<>();

	Sample(String name, Persona persona, Map<String, String> changes) {
		this(name, persona, changes, Map.of());
	}

	static Sample of(Persona persona) {
		return new Sample(persona.shape(), persona, Map.of());
	}

	static List<Sample> all() {
		return Stream
			.concat(Stream.of(Persona.values()).map(Sample::of), Stream.of(IMPORT, STANDBY, EXISTING_ETCD, RHEL))
			.toList();
	}

	ClusterPlan plan() {
		if (this.inventory.isEmpty()) {
			return this.changes.isEmpty() ? this.persona.plan() : this.persona.plan(this.changes, Map.of());
		}
		// Only the advisor derives a layout from the inventory.
		Map<String, String> answers = new HashMap<>(this.persona.answers());
		answers.putAll(this.changes);
		return Reviews.ADVISOR.consult(answers, this.inventory).plan();
	}

	Bundle bundle() {
		return BUNDLES.computeIfAbsent(this, (sample) -> Components.bundle(plan(), Map.of()));
	}

	@Override
	public String toString() {
		return this.name;
	}

}
