package dev.pghaadvisor.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.DriverManager;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Tests for {@link StoreFailure}. */
@ExtendWith(OutputCaptureExtension.class)
class StoreFailureTests {

	@Test
	void explainsThatAnotherInstanceIsUsingTheStore(@TempDir Path folder, CapturedOutput output) throws Exception {
		DriverManager.getConnection("jdbc:h2:file:" + folder.resolve("store"), "sa", "").close();
		// Simulates another process, because H2 would share the file within a single JVM.
		try (FileChannel file = FileChannel.open(folder.resolve("store.mv.db"), StandardOpenOption.WRITE);
				FileLock lock = file.lock()) {
			assertThat(lock.isValid()).isTrue();
			start(folder.resolve("store").toString());
		}
		assertThat(output)
			.contains("APPLICATION FAILED TO START", "a second instance of the advisor", "--advisor.data=")
			.doesNotContain("\tat org.h2");
	}

	@Test
	void explainsThatTheStorePathNeedsADirectory(CapturedOutput output) {
		start("store");
		assertThat(output).contains("advisor.data isn't a valid store name", "--advisor.data=./data/advisor");
	}

	@Test
	void reportsACorruptFile(@TempDir Path folder, CapturedOutput output) throws IOException {
		Files.write(folder.resolve("store.mv.db"), "no database at all".repeat(1000).getBytes());
		start(folder.resolve("store").toString());
		assertThat(output).containsSubsequence("The store's file can't be read", "Restore the file from a backup");
	}

	@Test
	void leavesADamagedStoreUnchanged(@TempDir Path folder, CapturedOutput output) throws Exception {
		Path file = folder.resolve("store.mv.db");
		StoreOnly.run("--advisor.data=" + folder.resolve("store")).close();
		// Overwrites the type of the value that holds a table's definition.
		String damaged = Files.readString(file, StandardCharsets.ISO_8859_1)
			.replaceAll("(?s)...(CREATE CACHED TABLE)", "\1\1\1$1");
		Files.writeString(file, damaged, StandardCharsets.ISO_8859_1);
		start(folder.resolve("store").toString());
		assertThat(output).contains("The store's file can't be read");
		assertThat(file).hasBinaryContent(damaged.getBytes(StandardCharsets.ISO_8859_1));
	}

	@Test
	void doesNotOpenAnUnwritableStore(@TempDir Path folder, CapturedOutput output) throws Exception {
		String url = "jdbc:h2:file:" + folder.resolve("store");
		StoreOnly.run("--spring.datasource.url=" + url).close();
		assertThatException().isThrownBy(() -> StoreOnly.run("--spring.datasource.url=" + url + ";ACCESS_MODE_DATA=r"));
		assertThat(output).contains("APPLICATION FAILED TO START", "The store's file or folder isn't writable");
	}

	private static void start(String data) {
		assertThatException().isThrownBy(() -> StoreOnly.run("--advisor.data=" + data));
	}

}
