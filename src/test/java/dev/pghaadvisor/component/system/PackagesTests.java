package dev.pghaadvisor.component.system;

import java.util.Map;
import java.util.TreeMap;

import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.evidence.PlatformProof;
import dev.pghaadvisor.plan.shape.Platform;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Packages} and {@link PlatformProof}. */
class PackagesTests {

	@Test
	void aPlatformIsProvenOnlyIfBothDesignsWereTested() {
		Map<String, Evidence> files = new TreeMap<>(Measurements.bundled().files());
		assertThat(PlatformProof.of(Platform.DEBIAN_12, Measurements.of(files)).proven()).isTrue();
		files.keySet().removeIf((name) -> name.startsWith("debian-12-full"));
		assertThat(PlatformProof.of(Platform.DEBIAN_12, Measurements.of(files)).proven()).isFalse();
	}

	@Test
	void theWarningSeparatesTestedFromUntestedVersions() {
		assertThat(Packages.warnings(Platform.DEBIAN_13)).isEmpty();
		assertThat(Packages.warnings(Platform.of("ubuntu-24"))).singleElement()
			.satisfies((warning) -> assertThat(warning.because().english()).contains(
					"packages (etcd 3.4, Keepalived 2.2)", "weren't tested (PostgreSQL 16, Patroni 5.0, HAProxy 2.8)"));
	}

	@Test
	void onlyHostsThatNeedPgdgGetIt() {
		Bundle bundle = bundle("pgdg");
		assertThat(bundle.files()
			.keySet()
			.stream()
			.filter((path) -> path.endsWith(Packages.SETUP))
			.map((path) -> path.split("/")[1])).containsExactlyInAnyOrder("pg1", "pg2", "pg3", "backup1");
		assertThat(bundle.file("README.md").text())
			.contains("Not tried on Debian 13 with the PostgreSQL project's packages.");
	}

	@Test
	void hostsWithAMirrorNeverContactPgdg() {
		assertThat(bundle("mirror").files().values()).filteredOn((file) -> !file.path().endsWith(".md"))
			.noneMatch((file) -> file.text().contains("apt.postgresql.org"));
	}

	@Test
	void installsTheSeparateJitPackageWhenJitIsEnabled() {
		assertThat(Components.bundle(Persona.PILOT.plan(Map.of("work", "analytics"), Map.of()), Map.of())
			.file("topology.json")
			.text()).contains("postgresql-18-jit");
		assertThat(Persona.PILOT.bundle().file("topology.json").text()).doesNotContain("-jit");
	}

	private static Bundle bundle(String packages) {
		return Components.bundle(Persona.MARKETPLACE.plan(Map.of("packages", packages), Map.of()), Map.of());
	}

}
