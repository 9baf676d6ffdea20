package dev.pghaadvisor.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the packaged jar's commands in an empty folder. */
@Exhaustive
@TimeLimited
class PackagedJarIT {

	@TempDir
	private Path folder;

	@Test
	void commandsPrintOnlyTheirResultAndCreateNoStore() throws Exception {
		Files.copy(Path.of("src/test/resources/goldens/debian-13-simple-3/answers.yaml"),
				this.folder.resolve("answers.yaml"));
		assertThat(JsonMapper.shared()
			.readTree(run("advise", "answers.yaml", "--format", "json"))
			.path("design")
			.asString()).isEqualTo("simple");
		assertThat(run("bundle", "answers.yaml"))
			.containsSubsequence("examples", "replication: strict", "rpo is missed", "rto is missed",
					"availability is missed", "Wrote ")
			.hasLineCount(6);
		assertThat(this.folder.toFile().list()).containsExactlyInAnyOrder("answers.yaml", "main-simple.zip");
	}

	private String run(String... words) throws IOException, InterruptedException {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-jar",
						System.getProperty("advisor.jar")));
		command.addAll(List.of(words));
		ProcessBuilder builder = new ProcessBuilder(command).directory(this.folder.toFile()).redirectErrorStream(true);
		// Java prints a line for each of these that is set.
		List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS").forEach(builder.environment()::remove);
		Process process = builder.start();
		String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(said).isZero();
		return said;
	}

}
