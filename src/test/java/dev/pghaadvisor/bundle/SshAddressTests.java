package dev.pghaadvisor.bundle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import dev.pghaadvisor.component.Components;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for hosts whose SSH address differs from their cluster address. */
class SshAddressTests {

	@ParameterizedTest
	@EnumSource(names = { "MONITORING", "SHOP" })
	void onlySshConnectionsUseSshAddresses(Persona persona) {
		int hosts = persona.plan().hosts().size();
		List<Map<String, String>> reached = new ArrayList<>();
		for (int index = 0; index < hosts; index++) {
			reached.add(Map.of("sshAddress", (index == 0) ? "2001:db8::1" : "admin" + index + ".example.org"));
		}
		Map<String, String> files = new TreeMap<>();
		Components.bundle(persona.plan(Map.of("hosts", reached)), Map.of())
			.files()
			.forEach((path, file) -> files.put(path, file.text()));
		assertThat(files.get("inventory.yml")).contains("pg1:\n      ansible_host: \"2001:db8::1\"\n",
				"pg2:\n      ansible_host: \"admin1.example.org\"\n");
		assertThat(files.get("INSTALL.md")).contains("scp -r hosts/pg1 root@[2001:db8::1]:");

		assertThat(files.get("answers.yaml")).contains("sshAddress: 2001:db8::1", "sshAddress: admin1.example.org");
		// Patroni listens only on the cluster address.
		assertThat(files.get("drill.yml")).doesNotContain("ansible_host");
		persona.bundle().files().forEach((path, file) -> {
			if (!List
				.of("inventory.yml", "INSTALL.md", "OPERATIONS.md", "answers.yaml", "generated-from.yaml", "SHA256SUMS")
				.contains(path)) {
				assertThat(files.get(path)).as(path).isEqualTo(file.text());
			}
		});
	}

}
