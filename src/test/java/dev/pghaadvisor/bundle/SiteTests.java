package dev.pghaadvisor.bundle;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for the order of plays in {@code site.yml}. */
class SiteTests {

	private static final Pattern PLAY = Pattern.compile("(?m)^- name: (.*)$");

	private static final String WAIT = "Wait for the leader and its replicas";

	@ParameterizedTest
	@EnumSource
	void entryPointsStartBeforeTheWaitForReplicas(Persona persona) {
		List<String> order = new ArrayList<>(
				List.of("Start Patroni on the first host", "Start Patroni on the other hosts",
						"Start HAProxy if it is not running", "Start Keepalived if it is not running", WAIT));
		ClusterPlan plan = persona.plan();
		order.removeIf((name) -> name.contains("HAProxy") && plan.with(Role.HAPROXY).isEmpty());
		order.removeIf((name) -> name.contains("Keepalived") && plan.with(Role.KEEPALIVED).isEmpty());
		assertThat(plays(persona)).containsSubsequence(order);
	}

	/**
	 * Without a standby, the first commits would exist on only one host, regardless of
	 * the durability setting.
	 */
	@ParameterizedTest
	@EnumSource
	void onlyANewClusterWaitsForReplicasBeforeAcceptingClients(Persona persona) {
		String site = site(persona);
		int settled = site.indexOf("- name: Keep clients out of a new cluster until its replicas are streaming");
		assertThat(settled).isPositive();
		assertThat(site.substring(settled, site.indexOf("- name: ", site.indexOf("settled 300", settled)))).contains(
				"when: groups.postgresql | map('extract', hostvars, ['born', 'stat', 'exists']) | select | length == 0");
		assertThat(plays(persona).subList(0,
				plays(persona).indexOf("Keep clients out of a new cluster until its replicas are streaming")))
			.noneMatch((name) -> name.contains("if it is not running"));
	}

	@ParameterizedTest
	@EnumSource
	void runningServicesApplyChangesOnceAllReplicasAreStreaming(Persona persona) {
		List<String> plays = plays(persona);
		assertThat(plays.subList(0, plays.indexOf(WAIT))).allMatch((name) -> !name.contains("changed files"));
		assertThat(plays.subList(plays.indexOf(WAIT), plays.size()))
			.contains("Apply changed files and settings, one member at a time")
			.noneMatch((name) -> name.contains("if it is not running"))
			.endsWith("Wait for the application endpoint", "Finish");
	}

	/**
	 * Services that are already running are left alone until later plays restart them.
	 */
	@Test
	void skipsEntryPointsThatAreAlreadyRunning() {
		String site = site(Persona.SHOP);
		for (String service : List.of("haproxy", "keepalived")) {
			String serve = "/usr/local/sbin/pg-ha-serve " + service + ".service\n      register: serve\n"
					+ "      changed_when: serve.stdout != \"\"\n";
			assertThat(site.indexOf(serve + "      when: running.rc != 0\n")).as(service)
				.isBetween(0, site.indexOf(WAIT));
			assertThat(site.lastIndexOf(serve)).as(service).isGreaterThan(site.indexOf(WAIT));
		}
	}

	@Test
	void noEntryPointStartsIfTheBundleHasNone() {
		assertThat(plays(Persona.FLEET)).noneMatch((name) -> name.contains("HAProxy") || name.contains("Keepalived"));
	}

	private static List<String> plays(Persona persona) {
		String site = site(persona);
		return PLAY.matcher(site).results().map((MatchResult play) -> play.group(1)).toList();
	}

	/** The plays that site.yml imports, in order. */
	static String site(Persona persona) {
		Bundle bundle = persona.bundle();
		return Pattern.compile("import_playbook: (.*)")
			.matcher(bundle.file("site.yml").text())
			.results()
			.map((play) -> bundle.file(play.group(1)).text())
			.collect(Collectors.joining());
	}

}
