package dev.pghaadvisor.bundle;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;

/**
 * A bundle for tests: a persona's, or a variant with files that no persona has.
 *
 * @param name the name of its golden file
 * @param persona the persona whose answers it starts from
 * @param changes the answers that differ
 */
record Sample(String name, Persona persona, Map<String, String> changes) {

	static final Sample IMPORT = new Sample("import", Persona.WIKI, Map.of("existing-data", "other"));

	static final Sample STANDBY = new Sample("standby", Persona.MONITORING,
			Map.of("sites", "two", "rpo", "seconds", "backups", "host"));

	static final Sample EXISTING_ETCD = new Sample("existing-etcd", Persona.MONITORING, Map.of("etcd", "existing"));

	static final Sample RHEL = new Sample("rhel", Persona.BRANCH_OFFICE, Map.of("platform", "rhel-9"));

	static Sample of(Persona persona) {
		return new Sample(persona.shape(), persona, Map.of());
	}

	static List<Sample> all() {
		return Stream
			.concat(Stream.of(Persona.values()).map(Sample::of), Stream.of(IMPORT, STANDBY, EXISTING_ETCD, RHEL))
			.toList();
	}

	ClusterPlan plan() {
		return this.changes.isEmpty() ? this.persona.plan() : this.persona.plan(this.changes, Map.of());
	}

	Bundle bundle() {
		return Components.bundle(plan(), Map.of());
	}

	@Override
	public String toString() {
		return this.name;
	}

}
