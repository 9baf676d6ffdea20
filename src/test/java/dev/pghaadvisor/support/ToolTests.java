package dev.pghaadvisor.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks versions with a stand-in for Python. */
@Requires(Requirement.HOST_SHELL)
class ToolTests {

	@ParameterizedTest
	@CsvSource({ "echo Python 3.9.6, false", "echo Python 3.10.12, false", "echo Python 3.11.0, true",
			"echo Python 3.14.0rc1, true", "echo 3.12 is not installed; exit 1, false", "echo, false" })
	void findsOnlyAWorkingProgramThatIsRecentEnough(String script, boolean found, @TempDir Path folder)
			throws IOException {
		assertThat(Files.writeString(folder.resolve("python3"), "#!/bin/sh\n" + script).toFile().setExecutable(true))
			.isTrue();
		assertThat(new Tool("python3", "python3", "3.11").on(folder.toString()).isPresent()).isEqualTo(found);
	}

}
