package dev.pghaadvisor.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs the commands, and compares their results with the API's. */
@PagesTest
class CommandsTests {

	private static final String ANSWERS = """
			answers:
			  criticality: internal
			  backups: own
			inventory:
			  cluster: shop
			  vip: 10.8.0.10/24
			  databaseCores: 2
			  hosts:
			  - {name: db1, address: 10.8.0.11}
			  - {name: db2, address: 10.8.0.12}
			  - {name: db3, address: 10.8.0.13}
			""";

	private static final String AS_JSON = """
			{"answers": {"criticality": "internal", "backups": "own"},
			 "inventory": {"cluster": "shop", "vip": "10.8.0.10/24", "databaseCores": 2, "hosts": [
			  {"name": "db1", "address": "10.8.0.11"}, {"name": "db2", "address": "10.8.0.12"},
			  {"name": "db3", "address": "10.8.0.13"}]}}""";

	@Autowired
	private MockMvcTester mvc;

	@TempDir
	private Path folder;

	private Path file;

	private Path output;

	private String out;

	private String err;

	@BeforeEach
	void writeTheAnswers() throws IOException {
		this.file = Files.writeString(this.folder.resolve("answers.yaml"), ANSWERS);
		this.output = this.folder.resolve("files");
	}

	@Test
	void theZipIsTheSameAsFromTheApiForYamlAndJson() {
		Path zip = this.folder.resolve("bundle.zip");
		assertThat(run("bundle", this.file, "--output", zip)).isZero();
		assertThat(zip)
			.hasBinaryContent(
					post("bundle.zip", MediaType.APPLICATION_YAML, ANSWERS).getResponse().getContentAsByteArray())
			.hasBinaryContent(
					post("bundle.zip", MediaType.APPLICATION_JSON, AS_JSON).getResponse().getContentAsByteArray());
	}

	@Test
	void theJsonIsTheSameAsFromTheApi() {
		assertThat(run("advise", this.file, "--format", "json")).isZero();
		JsonMapper json = JsonMapper.shared();
		assertThat(json.readTree(this.out)).isEqualTo(json
			.readTree(post("advice", MediaType.APPLICATION_JSON, AS_JSON).getResponse().getContentAsByteArray()));
	}

	@Test
	void theTextHasTheVerdictTheHostsAndTheRisks() {
		assertThat(run("advise", this.file)).isZero();
		assertThat(this.out).containsSubsequence("simple design", "db1", said("tile.outage"), "Risks, worst first");
		assertThat(this.err).isEmpty();
	}

	@Test
	void aFieldWithoutItsAnswerIsPointedOut() throws IOException {
		Files.writeString(this.file, ANSWERS + "  backupHostAddress: 10.8.0.20\n");
		assertThat(bundle()).isZero();
		assertThat(this.err).contains("backupHostAddress is ignored, unless you answer backups: host.");
	}

	@Test
	void blockedAnswersGetAdviceButNoFiles() throws IOException {
		Files.writeString(this.file, "answers: {hosts: two, host-failures: two}\ninventory:\n");
		assertThat(run("advise", this.file)).isZero();
		assertThat(this.out).contains("Use more hosts");
		assertThat(bundle()).isOne();
		assertThat(this.err).contains("No design fits", "Use more hosts");
		assertThat(this.output).doesNotExist();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			internal      | intrenal      | :2:16: answers.criticality:
			backups       | bakups        | :3:11: answers.bakups:
			10.8.0.12     | 10.8.0.300    | :10:26: inventory.hosts[1].address:
			databaseCores | databaseCoers | :7:18: inventory.databaseCoers:
			inventory     | inventroy     | :5:3: Unknown key 'inventroy'
			shop          | [shop         | :6:6: Not YAML
			""")
	void badInputGetsItsLineAndCause(String right, String wrong, String message) throws IOException {
		Files.writeString(this.file, ANSWERS.replace(right, wrong));
		assertThat(bundle()).isEqualTo(2);
		assertThat(this.err).startsWith(this.file + message);
		assertThat(this.output).doesNotExist();
		assertThat(post("advice", MediaType.APPLICATION_YAML, ANSWERS.replace(right, wrong))).hasStatus(400);
	}

	@Test
	void unreadableInputIsNamed() throws IOException {
		assertThat(run("advise", this.output)).isEqualTo(2);
		assertThat(this.err).startsWith(this.output + ": No such file");
		assertThat(run("advise", this.file, "--rules", this.output)).isEqualTo(2);
		assertThat(this.err).contains("There is no folder");
		Files.writeString(this.file, ANSWERS + "#".repeat(70_000));
		assertThat(run("advise", this.file)).isEqualTo(2);
		assertThat(this.err).contains("larger than 64 KB");
	}

	@Test
	void onlyOptionsStartTheServer() {
		assertThat(Commands.requested()).isFalse();
		assertThat(Commands.requested("--server.port=9000")).isFalse();
		assertThat(Commands.requested("--version")).isTrue();
		assertThat(run("bundel", this.file)).isEqualTo(2);
		assertThat(this.err).contains("Did you mean").contains("bundle");
	}

	@Test
	void aFolderFollowsChangedAnswersAndKeepsWhatTheUserAdded() throws IOException {
		Files.writeString(this.file, ANSWERS.replace("internal", "internal\n  pooler: session"));
		assertThat(bundle()).isZero();
		Path pooler = this.output.resolve("hosts/db1/etc/pgbouncer/pgbouncer.ini");
		assertThat(pooler).exists();
		assertThat(this.output.resolve("prepare.sh")).isExecutable();
		Path secret = Files.writeString(Files.createDirectory(this.output.resolve("secrets")).resolve("rewind"),
				"mine");
		Path notes = Files.writeString(this.output.resolve("notes.txt"), "mine");

		Files.writeString(this.file, ANSWERS);
		assertThat(bundle()).isZero();
		assertThat(pooler).exists();
		Files.writeString(this.file, ANSWERS.replace("internal", "internal\n  pooler: none"));
		assertThat(bundle()).isZero();
		assertThat(pooler).doesNotExist();
		assertThat(this.output.resolve("answers.yaml")).content().contains("pooler: none");
		assertThat(secret).hasContent("mine");
		assertThat(notes).hasContent("mine");

		Files.writeString(this.file, ANSWERS.replace("shop", "wiki"));
		assertThat(bundle()).isOne();
		assertThat(this.err).contains("belongs to the cluster shop");

		Files.writeString(this.file, ANSWERS.replace("internal", "internal\n  packages: pgdg\n  postgresql: 18"));
		assertThat(bundle()).isOne();
		assertThat(this.err).contains("pgdg", "Nothing was written");
	}

	@Test
	void anEditedFileStopsTheRunBeforeAnythingIsWritten() throws IOException {
		assertThat(bundle()).isZero();
		Path edited = Files.writeString(this.output.resolve("site.yml"), "edited");
		Files.writeString(this.file, ANSWERS.replace("Cores: 2", "Cores: 4"));
		assertThat(bundle()).isOne();
		assertThat(this.err).contains(edited.toString());
		assertThat(edited).hasContent("edited");
		assertThat(this.output.resolve("answers.yaml")).content().contains("databaseCores: 2");
		Files.delete(edited);
		assertThat(bundle()).isZero();
	}

	@Test
	void anInterruptedRunIsFinished() throws IOException {
		assertThat(bundle()).isZero();
		Files.delete(this.output.resolve("SHA256SUMS"));
		Files.delete(this.output.resolve("verify.yml"));
		assertThat(bundle()).isZero();
		try (Stream<Path> files = Files.walk(this.output)) {
			assertThat(files.filter(Files::isRegularFile))
				.hasSize(Files.readAllLines(this.output.resolve("SHA256SUMS")).size() + 3);
		}
	}

	@Test
	void addsToTheUsersOwnIgnoreFileOnce() throws IOException {
		Path ignored = Files.writeString(Files.createDirectories(this.output).resolve(".gitignore"), "notes");
		assertThat(bundle()).isZero();
		assertThat(bundle()).isZero();
		assertThat(Files.readAllLines(ignored)).startsWith("notes", "/secrets").doesNotHaveDuplicates();
	}

	private int bundle() {
		return run("bundle", this.file, "--output", this.output);
	}

	private int run(Object... words) {
		StringWriter printed = new StringWriter();
		StringWriter errors = new StringWriter();
		int status = Commands.run(new PrintWriter(printed), new PrintWriter(errors),
				Stream.of(words).map(Object::toString).toArray(String[]::new));
		this.out = printed.toString();
		this.err = errors.toString();
		return status;
	}

	private MvcTestResult post(String path, MediaType type, String body) {
		return this.mvc.post().uri("/api/v1/" + path).contentType(type).content(body).exchange();
	}

}
