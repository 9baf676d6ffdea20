package dev.pghaadvisor.bundle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Bundles for real hosts and a virtual IP contain no example addresses. */
@Exhaustive
class RealHostsBundleTests {

	@ParameterizedTest
	@EnumSource
	void noFileHasAnExampleAddress(Persona persona) {
		ClusterPlan example = persona.plan();
		List<Map<String, String>> hosts = new ArrayList<>();
		example.hosts().forEach((host) -> hosts.add(Map.of("address", "10.8.0." + (hosts.size() + 11))));
		Map<String, Object> inventory = new HashMap<>(Map.of("hosts", hosts, "backupHostAddress", "10.9.0.1",
				"s3Endpoint", "s3.example.net", "s3Bucket", "backups", "monitoringCidrs", "10.9.1.0/24"));
		if (example.shape().entry() == ClientAccess.KEEPALIVED) {
			inventory.put("vip", "10.8.0.10/24");
		}
		Components.bundle(persona.plan(inventory), Map.of())
			.files()
			// Sample output from the lab is labelled and indented.
			.forEach((path, file) -> assertThat(file.text().replaceAll("(?m)^ {4}.*", "")).as(path)
				.doesNotContain("192.0.2."));
	}

}
