package dev.pghaadvisor.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;

import dev.pghaadvisor.bundle.Sha256;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.support.Worded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Generating files never changes what counts as installed. */
@Exhaustive
class PendingChangeTests {

	private static final String ANSWERS = "answers.yaml";

	private static final String START = "inventory: {postgresqlSettings: {work_mem: 5MB, max_connections: 200}";

	private static final String SIMPLE = "}\nanswers: {criticality: internal, backups: own";

	private static final String ANSIBLE = START + SIMPLE + "}";

	private static final String SITES = START + SIMPLE + ", sites: distant}";

	private static final String SCRIPT = ANSIBLE + "\nfiles: configs";

	private static final String RHEL = START + SIMPLE + ", platform: rhel-9}";

	private static final String KEPT = START + ", keptHost: pg1" + SIMPLE + ", existing-data: same}";

	@TempDir
	private Path home;

	@ParameterizedTest
	@ValueSource(strings = { ANSIBLE, SITES, SCRIPT, RHEL, KEPT })
	void everyPreviewIsOneChangeFromTheLastConfirmedFiles(String kind) throws IOException {
		Folder folder = installed(kind);
		Folder untouched = Folder.installed(this.home.resolve("start"), kind);
		assertThat(folder.path().resolve("second").toFile().exists()).isEqualTo(kind.equals(SITES));
		String confirmed = folder.read(ANSWERS);
		boolean pending = false;
		List<Step> steps = new ArrayList<>(List.of(Step.values()));
		if (Sweep.WHOLE) {
			steps.addAll(List.of(Step.values()));
		}
		Collections.shuffle(steps, new Random(Long.getLong("seed", 1) + kind.hashCode()));
		for (int turn = 0; turn < steps.size(); turn++) {
			switch (steps.get(turn)) {
				case RELOAD -> folder.edit("work_mem: .*", "work_mem: " + (10 + turn) + "MB");
				case RESTART -> folder.edit("max_connections: .*", "max_connections: " + (300 + turn));
				case SUBNET -> folder.edit("applicationCidrs:", "$0\n  - 10.9." + turn + ".0/24");
				case DESIGN -> folder.edit(" design: .*", " design: full");
				case REVERT -> folder.write(ANSWERS, confirmed);
				case IMPOSSIBLE -> assertRefused(folder, "cluster: main", "cluster: other");
				case CONFIRM -> {
					folder.delete("former", "second/former", "interim/former");
					confirmed = folder.read(ANSWERS);
					untouched = Folder.installed(this.home.resolve("turn" + turn), folder.read("generated-from.yaml"));
					pending = false;
				}
			}
			untouched.write(ANSWERS, folder.read(ANSWERS));
			String expected = untouched.bundle(0, "--dry-run");
			boolean same = folder.read(ANSWERS).equals(confirmed);
			String played = steps.subList(0, turn + 1).toString();
			assertThat(expected.startsWith(said("change.headline.nothing"))).as("%s%n%s", played, expected)
				.isEqualTo(same);
			if (same && pending) {
				assertThat(folder.bundle(0)).as(played).startsWith("An earlier change to main is still pending");
				assertThat(folder.read("generated-from.yaml")).isEqualTo(untouched.read("generated-from.yaml"));
			}
			else if (pending && expected.contains("install.sh apply")) {
				// The next tests check the commands that also reset the pending change.
				String commands = "(?s)What clients notice:.*rm -rf former";
				assertThat(folder.bundle(0).replaceFirst(commands, "")).as(played)
					.isEqualTo(expected.replaceFirst(commands, ""));
			}
			else {
				assertThat(folder.bundle(0)).as(played).isEqualTo(expected);
			}
			pending |= !same;
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { SCRIPT, RHEL })
	void theCommandsResetEverythingThatPendingChangesTouched(String kind) throws IOException {
		Folder folder = installed(kind);
		String confirmed = folder.read(ANSWERS);
		folder.edit("work_mem: 5MB", "max_locks_per_transaction: 1000000");
		folder.edit("applicationCidrs:", "$0\n  - 10.9.0.0/24");
		String failed = folder.bundle(0);
		assertThat(failed).contains("install.sh check").isEqualTo(folder.bundle(0));
		List<String> applied = failed.lines().filter((line) -> line.contains("install.sh apply")).toList();
		for (String answers : List.of(confirmed.replace("5MB", "9MB"), confirmed)) {
			folder.write(ANSWERS, answers);
			assertThat(folder.bundle(0)).contains(applied)
				.containsPattern("install.sh set .*max_locks_per_transaction\\W+(null|64)")
				.containsSubsequence("install.sh recheck", "install.sh apply", "install.sh set", "install.sh wait",
						"restart replica early", "restart leader", "restart replica", "rm -rf former")
				.doesNotContain("install.sh check", "1000000")
				.isEqualTo(folder.bundle(0));
		}
		folder.delete("former");
		assertThat(folder.bundle(0)).startsWith(said("change.headline.nothing"));
	}

	@Test
	void aRevertSendsNoCommandToAHostThatWasOnlyAttempted() throws IOException {
		Folder folder = installed(SCRIPT);
		String confirmed = folder.read(ANSWERS);
		folder.edit("  - name: pg3", "  - {name: pg4, address: 192.0.2.14, roles: [postgresql]}\n$0");
		assertThat(folder.bundle(0)).contains("install.sh finish");
		folder.write(ANSWERS, confirmed);
		assertThat(folder.bundle(0)).contains(said("by-hand.attempted-host"), "install.sh apply")
			.doesNotContain("192.0.2.14");
	}

	@ParameterizedTest
	@ValueSource(strings = { ANSIBLE, SCRIPT, KEPT })
	void aCloneWithoutSecretsIsTheSameRunningCluster(String kind) throws IOException {
		Folder original = installed(kind);
		Folder clone = Folder.generated(this.home.resolve("clone"), kind);
		String site = kind.equals(KEPT) ? "interim/" : "";
		clone.write(site + "secrets.list", "# Names\nreplication\n");
		assertThat(assertRefused(clone, "cluster: main", "cluster: other")).contains("--output NEW_FOLDER");
		original.edit("5MB", "9MB");
		clone.edit("5MB", "9MB");
		assertThat(clone.bundle(0)).isEqualTo(original.bundle(0)).isEqualTo(clone.bundle(0));
		assertThat(clone.path().resolve(site + "former/secrets.list")).doesNotExist();
		clone.bundle(0, "--not-installed");
		assertThat(clone.read(site + "secrets.list")).isEqualTo("# Names\nreplication\n");
	}

	@ParameterizedTest
	@ValueSource(strings = { ANSIBLE, SCRIPT })
	void anEarlierReleasesSecretsKeepTheirClusterWhenTheFolderIsRenamed(String kind) throws IOException {
		Folder folder = installed(kind);
		folder.write("secrets/replication", "password\n");
		folder.bundle(0, "--not-installed");
		assertThat(folder.path().resolve("secrets/cluster")).doesNotExist();
		folder.edit("cluster: main", "cluster: staging");
		folder.bundle(0, "--not-installed");
		assertThat(folder.read("secrets/cluster")).isEqualTo("main\n");
	}

	@ParameterizedTest
	@ValueSource(strings = { ANSIBLE, SCRIPT })
	void aWiderSubnetReloadsKeepalived(String kind) throws IOException {
		Folder folder = installed(kind);
		folder.edit("192.0.2.100/24", "192.0.2.100/23");
		assertThat(folder.bundle(0))
			.containsAnyOf("keepalived reloads on pg1, pg2", "apply /etc/keepalived/keepalived.conf")
			.doesNotContain("can't be changed");
	}

	@ParameterizedTest
	@ValueSource(strings = { SCRIPT, RHEL })
	void anUnsafeChangeGetsNoCommandsUntilItIsReverted(String kind) throws IOException {
		Folder folder = installed(kind);
		folder.edit("design: simple", "design: full");
		assertThat(folder.bundle(0)).contains(said("unsafe"), said("by-hand.confirm"));
		folder.edit("5MB", "9MB");
		assertThat(folder.bundle(0)).contains(said("unsafe")).doesNotContain("install.sh apply");
		folder.write(ANSWERS, folder.read("former/generated-from.yaml").replace("5MB", "9MB"));
		assertThat(folder.bundle(0)).contains("Change work_mem", "install.sh list &&\n    rm -rf former\n")
			.doesNotContain("haproxy");
		folder.bundle(0, "--not-installed");
		assertThat(folder.path().resolve("former")).doesNotExist();
	}

	@ParameterizedTest
	@ValueSource(strings = { SCRIPT, SITES })
	void theDesignFieldAloneTakesBackAPendingMove(String kind) throws IOException {
		Folder folder = installed(kind);
		String first = folder.read("generated-from.yaml");
		folder.edit(" design: simple", " design: full");
		folder.bundle(0);
		folder.edit(" design: full", " design: simple");
		assertThat(folder.bundle(0)).startsWith(said("change.headline.unconfirmed")).isEqualTo(folder.bundle(0));
		assertThat(folder.read("generated-from.yaml")).isEqualTo(first);
	}

	@Test
	void theScriptZipsRefusalOffersNoWayThatItLacks() throws IOException {
		assertThat(assertRefused(installed(SCRIPT), "192.0.2.100", "192.0.2.99")).contains("(can't be changed)")
			.doesNotContain("playbook", "by hand");
	}

	@Test
	void aChangeWithoutAHostFileIsPendingToo() throws IOException {
		Folder folder = installed(SCRIPT);
		folder.edit("inventory:", "$0\n  extensionPackages: [pgvector]");
		assertThat(folder.bundle(0)).contains(said("unsafe.programs")).isEqualTo(folder.bundle(0));
	}

	@Test
	void anEarlierReleaseShowsItsOwnLinesUntilTheChangeIsConfirmed() throws IOException {
		Folder folder = installed(SCRIPT);
		String path = "hosts/pg2/etc/keepalived/keepalived.conf";
		String today = folder.read(path);
		folder.write(path, "# Earlier\n" + today);
		folder.write("SHA256SUMS", folder.read("SHA256SUMS").replace(sum(today), sum(folder.read(path))));
		assertThat(folder.bundle(0)).contains("\n-# Earlier\n").isEqualTo(folder.bundle(0));
	}

	@Test
	@Requires(Requirement.BASH)
	void aDownloadedChangeIsPendingInItsNewFolderWithoutSecrets() throws IOException {
		Folder old = Folder.generated(this.home.resolve("old"), SCRIPT);
		Folder next = Folder.generated(this.home.resolve("next"), SCRIPT.replace("200", "300"));
		Command.of("sh", old.path() + "/prepare.sh").run().orThrow();
		Command.of("sh", next.path() + "/prepare.sh", "--from", old.path().toString()).run().orThrow();
		old.write(ANSWERS, next.read(ANSWERS));
		old.bundle(0);
		next.edit("5MB", "9MB");
		old.write(ANSWERS, next.read(ANSWERS));
		assertThat(next.bundle(0)).contains("200 -> 300").isEqualTo(old.bundle(0));
		for (Folder folder : List.of(old, next)) {
			assertThat(folder.read("former/SHA256SUMS"))
				.contains(new Folder(folder.path().resolve("former/hosts")).contents().values());
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			192.0.2.100 | 192.0.2.99 | {refused.fixed}
			database: app | database: shop | {refused.fixed}
			keptHost: pg1 | keptHost: pg2 | {refused.kept-host}
			keptHost: pg1 | '' | {refused.kept-host}
			192.0.2.11 | 192.0.2.19 | {refused.kept-host}
			""")
	void theInterimClusterRefusesImpossibleChanges(String old, String wanted, @Worded String reason)
			throws IOException {
		assertThat(assertRefused(installed(KEPT), old, wanted)).contains(reason);
	}

	@ParameterizedTest
	@ValueSource(strings = { KEPT, START + ", keptHost: pg1}\nanswers: {hosts: two, existing-data: same}" })
	void theCommandsUseInterimUntilTheJoinHasFinished(String kind) throws IOException {
		Folder folder = installed(kind);
		folder.edit("5MB", "9MB");
		String preview = folder.bundle(0);
		assertThat(preview).contains("(cd interim && ansible-playbook site.yml)");
		folder.write("secrets/replication", "x");
		folder.write("former/topology.json", folder.read("interim/topology.json"));
		assertThat(folder.bundle(0)).isEqualTo(preview);
		folder.delete("former");
		folder.edit("keptHost: pg1", "");
		assertThat(folder.bundle(0)).startsWith(said("change.headline.nothing"));
		folder.edit("9MB", "7MB");
		assertThat(folder.bundle(0)).contains("9MB -> 7MB").doesNotContain("interim");
	}

	@Test
	void eachSiteConfirmsItsOwnPart() throws IOException {
		Folder folder = installed(SITES);
		folder.edit("5MB", "9MB");
		folder.bundle(0);
		folder.delete("former");
		assertThat(folder.bundle(0)).contains(said("change.headline.unconfirmed"), "second/former")
			.isEqualTo(folder.bundle(0));
		folder.delete("second/former");
		assertThat(folder.bundle(0)).startsWith(said("change.headline.nothing"));
	}

	private Folder installed(String answers) throws IOException {
		return Folder.installed(this.home.resolve("folder"), answers);
	}

	private static String assertRefused(Folder folder, String old, String wanted) throws IOException {
		String answers = folder.read(ANSWERS);
		folder.edit(old, wanted);
		Map<Path, String> before = folder.contents();
		String refusal = folder.bundle(1);
		assertThat(folder.contents()).isEqualTo(before);
		folder.write(ANSWERS, answers);
		return refusal;
	}

	private static String sum(String text) {
		return Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
	}

	private enum Step {

		RELOAD, RESTART, SUBNET, DESIGN, REVERT, IMPOSSIBLE, CONFIRM

	}

}
