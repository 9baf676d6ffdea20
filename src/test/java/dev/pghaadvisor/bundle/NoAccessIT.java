package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Output;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.support.Sweep;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs every playbook with a stand-in for ssh that fails, so nothing connects. */
@Requires({ Requirement.PROGRAMS, Requirement.SHELL })
@Exhaustive
class NoAccessIT {

	/** Each site is one server, whose folder refuses some playbooks. */
	private static final Sample TWO_SERVERS = sample(Map.of("hosts", "two", "sites", "two", "rpo", "seconds"));

	private static final Sample CLUSTER = sample(Map.of("existing-data", "other"));

	private static final Map<String, String> OPTIONS = Map.of("restore.yml", "to=latest", "recover.yml",
			"table=orders to=2030-01-31T14:05:00Z", "replace.yml", "host=pg2");

	@TempDir
	private Path folder;

	private static Sample sample(Map<String, String> changes) {
		return Persona.WIKI.sample().with(changes, Map.of());
	}

	/** The playbooks take turns with the faults, which keeps the test quick. */
	@TestFactory
	Stream<DynamicTest> everyPlaybookSaysWhyItFails() throws Exception {
		List<DynamicTest> tests = new ArrayList<>();
		for (Sample sample : List.of(CLUSTER, TWO_SERVERS)) {
			Path bundle = prepared(sample);
			for (BundleFile playbook : Playbooks.of(sample.bundle()).toList()) {
				if (!playbook.path().contains("/") && !playbook.text().contains("plays/refuse.yml")) {
					Fault fault = Fault.values()[tests.size() % Fault.values().length];
					tests.add(DynamicTest.dynamicTest(playbook.path() + " " + fault,
							() -> assertThat(run(bundle, playbook.path(), fault, "")).contains(fault.cause,
									fault.advice)));
				}
			}
		}
		assertThat(tests).hasSizeGreaterThan(25);
		return Sweep.of(10, tests).stream();
	}

	@Test
	void namesTheOneHostThatIsMissing() throws Exception {
		Path bundle = prepared(CLUSTER);
		assertThat(run(bundle, "rehearse.yml", Fault.ROUTE, "192.0.2.11")).contains("NO ACCESS to pg1\n",
				"Stop if too few hosts answered");
		assertThat(run(bundle, "switchover.yml", Fault.SUDO, "192.0.2.12")).contains("NO ACCESS to pg2\n")
			.doesNotContain("--limit");
	}

	/** The playbooks take turns with the ways to match no host. */
	@Test
	void noPlaybookSucceedsWithoutHosts() throws Exception {
		List<String> mistakes = List.of("-i /dev/null", "-i /dev/null --limit pg1", "-i localhost, --tags files");
		Path bundle = prepared(TWO_SERVERS);
		int turn = 0;
		List<BundleFile> playbooks = Playbooks.of(TWO_SERVERS.bundle())
			.filter((one) -> !one.path().contains("/"))
			.toList();
		for (BundleFile playbook : Sweep.of(6, playbooks)) {
			String command = playbook.path() + " " + mistakes.get(turn++ % mistakes.size());
			Output output = Playbooks.run(bundle, List.of(command.split(" ")));
			assertThat(output.failed()).as(command).isTrue();
			if (!playbook.text().contains("plays/refuse.yml")) {
				assertThat(output.text()).as(command).contains("ANSIBLE_CONFIG");
			}
		}
		assertThat(playbooks).hasSizeGreaterThan(10);
	}

	private Path prepared(Sample sample) throws Exception {
		Path bundle = BundleFolders.unpack(Files.createTempDirectory(this.folder, "bundle"), sample.bundle());
		assertThat(BundleFolders.run(bundle, "prepare.sh")).isZero();
		return bundle;
	}

	private String run(Path bundle, String playbook, Fault fault, String only) throws IOException {
		Path ssh = Files.createTempDirectory(this.folder, "ssh").resolve("ssh");
		Files.copy(Path.of("src/test/resources/ssh/stand-in"), ssh);
		assertThat(ssh.toFile().setExecutable(true)).isTrue();
		Files.writeString(ssh.resolveSibling("fault"), fault.name());
		Files.writeString(ssh.resolveSibling("only"), only);
		// Debian 13 needs a newer Ansible, but no task gets to a host here.
		Path topology = bundle.resolve("topology.json");
		Files.writeString(topology, Files.readString(topology).replaceAll("(\"oldest\": ?)\"[\\d.]+\"", "$1\"2.14\""));
		List<String> arguments = new ArrayList<>(List.of(playbook, "-e",
				"ansible_ssh_executable=%1$s ansible_scp_executable=%1$s ansible_sftp_executable=%1$s %2$s"
					.formatted(ssh, OPTIONS.getOrDefault(playbook, ""))));
		if (fault == Fault.SUDO || fault == Fault.SUDOERS) {
			arguments.add("-b");
		}
		Output output = Playbooks.run(bundle, arguments);
		assertThat(output.exit()).as(output.text()).isIn(2, 4);
		assertThat(output.text()).doesNotContain("has no attribute", "undefined", "Failure using method");
		return output.text();
	}

	private enum Fault {

		ROUTE("No route to host", "Check that the host is up"), KEY("Permission denied", "--private-key"),
		EXIT("The jump host is closed today.", "-m ping -vvv"), SUDO("sudo password", "Add -K"),
		HOST_KEY("Host key verification failed", "Log in once"),
		SUDOERS("not in the sudoers", "let the SSH user run it"), PYTHON("python3: not found", "Install python3");

		private final String cause;

		private final String advice;

		Fault(String cause, String advice) {
			this.cause = cause;
			this.advice = advice;
		}

	}

}
