package dev.pghaadvisor.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Sha256;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.FileSystemUtils;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Changes a cluster by editing its folder's own answers.yaml. */
@Exhaustive
class OneFolderTests {

	@TempDir
	private Path folder;

	private String printed;

	@Test
	void aDryRunWritesNothingAndASecondRunForgetsNothing() throws IOException {
		install();
		String sums = Files.readString(this.folder.resolve("SHA256SUMS"));
		edit("inventory:", "inventory:\n  # Ticket 7\n  postgresqlSettings: { shared_buffers: 1GB }");
		assertThat(run("bundle", "-o", this.folder, "--dry-run")).isZero();
		assertThat(this.printed).contains("Change shared_buffers in main", "Nothing was written");
		assertThat(this.folder.resolve("SHA256SUMS")).hasContent(sums);
		assertThat(this.folder.resolve("former")).doesNotExist();

		assertThat(run("bundle", "-o", this.folder)).isZero();
		edit("1GB }", "1GB, work_mem: 9MB }");
		assertThat(run("bundle", "-o", this.folder)).isZero();
		assertThat(this.printed).contains("1GB (restart)", "9MB (reload)", said("action.rolling"));
		assertThat(answers()).content().contains("# Ticket 7");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			backups: own | 3
			backups: own | 4
			hosts: two | 3
			backups: own, load-balancer: existing | 3
			""")
	void anUnchangedFileChangesNothing(String answers, int hosts) throws IOException {
		String text = "answers: {" + answers + "}\ninventory:\n  vip: 10.8.0.10/24\n  hosts:\n"
				+ IntStream.rangeClosed(1, hosts)
					.mapToObj("  - {name: db%1$d, address: 10.8.0.1%1$d}\n"::formatted)
					.collect(Collectors.joining());
		Path own = Files.writeString(this.folder.resolve("first.yaml"), text);
		assertThat(run("bundle", own, "-o", this.folder)).as(this.printed).isZero();
		String first = Files.readString(this.folder.resolve("generated-from.yaml"));
		Files.createDirectory(this.folder.resolve("secrets"));
		assertThat(run("bundle", own, "-o", this.folder)).as(this.printed).isZero();
		Files.writeString(answers(), text);
		for (int time = 0; time < 2; time++) {
			assertThat(this.printed).doesNotContain("Your input", "ansible-playbook");
			assertThat(run("bundle", "-o", this.folder)).as(this.printed).isZero();
			assertThat(this.folder.resolve("generated-from.yaml")).hasContent(first).content().contains("softdog");
		}
	}

	@Test
	void aFolderKeepsItsKindOfFiles() throws IOException {
		install();
		assertThat(run("bundle", "-o", this.folder, "--files", "configs")).isOne();
		assertThat(this.printed).contains("--files full");
		assertThat(run("bundle", "-o", this.folder, "--files", "configs", "--not-installed")).isZero();
		assertThat(this.folder.resolve("site.yml")).doesNotExist();

		edit("inventory:", "inventory:\n  postgresqlSettings: { work_mem: 9MB }");
		assertThat(run("bundle", "-o", this.folder)).isZero();
		assertThat(this.printed).contains("Change work_mem", "install.sh apply /etc/patroni/config.yml")
			.doesNotContain("ansible-playbook");
		assertThat(this.folder.resolve("site.yml")).doesNotExist();
		assertThat(run("bundle", "-o", this.folder, "--files", "full")).isOne();
		assertThat(run("bundle", "-o", this.folder, "--files", "demo", "--not-installed")).isOne();
		assertThat(this.printed).contains("the demo would replace");
		assertThat(run("bundle", "-o", this.folder, "--files", "some")).isEqualTo(2);
	}

	@Test
	void onlyTheDesignFieldChangesTheDesign() throws IOException {
		install();
		edit("read-scaling: none", "read-scaling: now");
		assertThat(run("bundle", "-o", this.folder)).isZero();
		assertThat(this.folder.resolve("hosts/pg1/etc/haproxy")).doesNotExist();
		edit("design: simple", "design: full");
		for (int time = 0; time < 2; time++) {
			assertThat(run("bundle", "-o", this.folder)).isZero();
			assertThat(this.printed).contains("Move main to the full design", "reshape.yml");
		}
		FileSystemUtils.deleteRecursively(this.folder.resolve("former"));
		assertThat(run("bundle", "-o", this.folder)).isZero();
		assertThat(this.printed).doesNotContain("ansible-playbook");
		edit("design: full", "design: simple");
		assertThat(run("bundle", "-o", this.folder)).isEqualTo(2);
		assertThat(this.printed).contains(said("change.stays-full"));
	}

	@Test
	void anImpossibleChangeWritesNothingUnlessTheClusterWasNeverInstalled() throws IOException {
		install();
		edit("192.0.2.100", "192.0.2.99");
		assertThat(run("diff", this.folder.resolve("generated-from.yaml"), answers(), "--format", "json")).isOne();
		assertThat(JsonMapper.shared().readTree(this.printed).path("refusals")).singleElement()
			.satisfies((refusal) -> assertThat(refusal.propertyNames()).containsExactly("key", "arguments", "english"));
		assertThat(run("bundle", "-o", this.folder)).isOne();
		assertThat(this.folder.resolve("topology.json")).content().doesNotContain("192.0.2.99");
		assertThat(run("bundle", "-o", this.folder, "--not-installed")).isZero();
		assertThat(this.folder.resolve("topology.json")).content().contains("192.0.2.99");
	}

	@Test
	void theSameAnswersShowWhatANewerAdvisorChanges() throws IOException {
		install();
		Path config = this.folder.resolve("hosts/pg1/etc/patroni/config.yml");
		Path sums = this.folder.resolve("SHA256SUMS");
		String today = Sha256.hex(Files.readAllBytes(config));
		Files.writeString(config, Files.readString(config).replaceFirst(" work_mem: .*", " work_mem: 3MB"));
		Files.writeString(sums, Files.readString(sums).replace(today, Sha256.hex(Files.readAllBytes(config))));
		assertThat(run("bundle", "-o", this.folder)).isZero();
		assertThat(this.printed).contains("work_mem: 3MB ->", "site.yml").doesNotContain("Your input");
	}

	@ParameterizedTest
	@ValueSource(strings = { "init", "init --preset payments" })
	void theStartingFileGivesABundleAndKeepsItsComments(String command) throws IOException {
		assertThat(run((Object[]) command.split(" "))).isZero();
		Files.writeString(answers(), this.printed);
		assertThat(run("bundle", "-o", this.folder)).as(this.printed).isZero();
		assertThat(answers()).content()
			.containsPattern("replication: (strict|quorum)")
			.contains("#   lab: ", "# interface: auto");
		Files.createDirectory(this.folder.resolve("secrets"));
		assertThat(run("bundle", "-o", this.folder)).isZero();
		assertThat(this.printed).doesNotContain("ansible-playbook");
	}

	@Test
	void aDryRunPreviewsAnUpgradeThatNeedsAnotherFolder() throws IOException {
		install("criticality: internal, packages: pgdg");
		edit("postgresql: distribution", "postgresql: '18'");
		assertThat(run("bundle", "-o", this.folder, "--dry-run")).isOne();
		assertThat(this.printed).contains("upgrade.yml -e really=yes", said("by-hand.upgrade"),
				said("by-hand.upgrade"));
	}

	private void install() throws IOException {
		install("criticality: internal");
	}

	private void install(String answers) throws IOException {
		Path first = Files.writeString(this.folder.resolve("first.yaml"), "answers: {" + answers + "}");
		assertThat(run("bundle", first, "-o", this.folder)).isZero();
		Files.createDirectory(this.folder.resolve("secrets"));
	}

	private Path answers() {
		return this.folder.resolve("answers.yaml");
	}

	private void edit(String old, String wanted) throws IOException {
		Files.writeString(answers(), Files.readString(answers()).replace(old, wanted));
	}

	private int run(Object... words) {
		StringWriter out = new StringWriter();
		StringWriter errors = new StringWriter();
		int status = Commands.run(new PrintWriter(out), new PrintWriter(errors),
				Stream.of(words).map(Object::toString).toArray(String[]::new));
		this.printed = (out.getBuffer().isEmpty() ? errors : out).toString();
		return status;
	}

}
