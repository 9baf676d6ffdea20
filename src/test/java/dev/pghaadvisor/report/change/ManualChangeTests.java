package dev.pghaadvisor.report.change;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.bundle.view.Ssh;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.review.Reviews;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Output;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs a manual change's commands with stand-ins that print their arguments. */
@Requires(Requirement.BASH)
class ManualChangeTests {

	private static final Advisor ADVISOR = Reviews.ADVISOR;

	/** ssh passes its command through a second shell. */
	private static final String STAND_INS = """
			scp() { echo "scp $*"; }
			rm() { echo "rm $*"; }
			sleep() { :; }
			sh() { echo "$*"; [[ $* != *$FAILING* ]]; }
			sudo() { echo -n 'sudo '; "$@"; }
			ssh() { echo -n "ssh ${*:1:6} "; shift 6; eval "$*"; }
			""";

	@TempDir
	private Path folder;

	@Test
	void theCommandsUseTheSshSettings() throws IOException {
		assertThat(run("deploy", "never").orThrow()).containsSubsequence(
				"scp -rp -o Port=2222 -o User=deploy install.sh hosts/db [2001:db8::5]:",
				"ssh -t -o Port=2222 -o User=deploy 2001:db8::5 sudo install.sh check /etc/patroni/patroni.yml",
				"install.sh apply", "install.sh set {\"postgresql\":{\"parameters\":{\"max_connections\":520}}}",
				"install.sh restart leader db", "rm -rf former");
		assertThat(run("root", "never").orThrow()).contains("2001:db8::5 install.sh apply").doesNotContain("sudo");
	}

	@Test
	void anArgumentStaysTextInBothShells() {
		String text = "'$HOME' `id`; \"%p\" \\";
		String command = new Ssh(plan("root", Map.of())).install("db", "set", List.of(text));
		assertThat(Command.of("bash", "-c", STAND_INS + command).with("FAILING", "never").run().orThrow())
			.endsWith(" install.sh set " + text + "\n");
	}

	@Test
	void theFirstFailureStopsTheRest() throws IOException {
		Output output = run("deploy", "check");
		assertThat(output.failed()).isTrue();
		assertThat(output.text().strip()).endsWith("install.sh check /etc/patroni/patroni.yml");
	}

	@Test
	void anEarlierReleasesMemberGetsTheDailyUnitButNoOtherNewFile() {
		assertThat(commandsWithout("pg1/.*/pg-ha-(daily-backup|backup[.]\\w+)"))
			.anyMatch((line) -> line.matches("(?s).* apply \\S*backup.service \\S*backup.timer \\S*daily-backup.*"));
		assertThat(commandsWithout("pg1/.*/pg-ha-pgbackrest")).isEmpty();
	}

	@Test
	void aPreloadedLibraryOnlyGetsCommandsIfItNeedsNoPackage() {
		assertThat(commandsToPreload("pg_stat_statements")).singleElement()
			.asString()
			.containsSubsequence(" apply /etc/patroni/patroni.yml", " set ", "pg_stat_statements", " restart replica",
					" restart leader");
		assertThat(commandsToPreload("pg_cron")).isEmpty();
	}

	private static List<String> commandsToPreload(String library) {
		return Changes.between(ADVISOR, Installed.of(ADVISOR.consult(Map.of("platform", "rhel-9"), Map.of()).plan()),
				ADVISOR
					.consult(Map.of("platform", "rhel-9", "extensions", "preloaded"),
							Map.of("preloadLibraries", List.of(library)))
					.plan())
			.commands();
	}

	private static List<String> commandsWithout(String files) {
		Installed today = Installed
			.of(ADVISOR.consult(Map.of("platform", "rhel-9", "backups", "host"), Map.of()).plan());
		String checksums = today.checksums().replaceAll(".*  hosts/" + files + "\n", "");
		return Changes.between(ADVISOR, new Installed(today.plan(), checksums, today.hostFiles()), today.plan())
			.commands();
	}

	private Output run(String user, String failing) throws IOException {
		List<String> commands = Changes
			.between(ADVISOR, Installed.of(plan(user, Map.of("work_mem", "9MB"))),
					plan(user, Map.of("max_connections", "520")))
			.commands();
		Path script = Files.writeString(this.folder.resolve("change.sh"), STAND_INS + String.join("\n", commands));
		return Command.of("bash", script.toString()).with("FAILING", failing).run();
	}

	private static ClusterPlan plan(String user, Map<String, String> settings) {
		Map<String, Object> host = Map.of("name", "db", "address", "192.0.2.5", "sshAddress", "2001:db8::5", "sshUser",
				user, "sshPort", 2222);
		return ADVISOR
			.consult(Map.of("hosts", "one", "platform", "rhel-9"),
					Map.of("hosts", List.of(host), "postgresqlSettings", settings))
			.plan();
	}

}
