package dev.pghaadvisor.bundle;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks what every playbook does when a host fails. */
class PlaybooksTests {

	/**
	 * Ansible skips a failed host in later plays, so its variables are undefined there.
	 * Using those variables would hide the real problem behind a second error.
	 */
	@ParameterizedTest
	@EnumSource
	void noPlayUsesVariablesFromAFailedHost(Persona persona) {
		Map<String, BundleFile> files = persona.bundle().files();
		List<String> playbooks = files.keySet()
			.stream()
			.filter((path) -> path.matches("(plays/)?[a-z-]+\\.yml"))
			.toList();
		assertThat(playbooks).contains("site.yml", "verify.yml", "drill.yml");
		assertThat(playbooks.stream()
			.flatMap((path) -> Arrays.stream(files.get(path).text().split("(?m)^(?=- name: )")))
			.filter((play) -> !play.contains("  any_errors_fatal: true\n")))
			.noneMatch((play) -> play.replaceAll("ansible_play_hosts(_all)? \\| map\\('extract'", "")
				.contains("map('extract'"));
	}

	/**
	 * Without this setting, ssh waits for minutes on a persistent connection to a dead
	 * host.
	 */
	@Test
	void detectsADeadHostWithinSeconds() {
		assertThat(Persona.SHOP.bundle().file("ansible.cfg").text())
			.containsPattern("\nssh_args = .*-o ConnectTimeout=5 -o ServerAliveInterval=3 -o ServerAliveCountMax=2\n");
	}

}
