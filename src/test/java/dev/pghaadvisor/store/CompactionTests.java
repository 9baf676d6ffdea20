package dev.pghaadvisor.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

import dev.pghaadvisor.advice.Recommendations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what a stop leaves in the store's file, and who can read it. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no file modes")
class CompactionTests {

	@Test
	void aDeletedReportIsGoneAfterAStop(@TempDir Path folder) throws IOException {
		Path file = folder.resolve("store.mv.db");
		String data = "--advisor.data=" + folder.resolve("store");
		Created deleted;
		Created kept;
		try (ConfigurableApplicationContext advisor = StoreOnly.run(data)) {
			deleted = share(advisor, "qzjxvkw");
			kept = share(advisor, "wkvxjzq");
			assertThat(mode(file)).isEqualTo("rw-------");
		}
		assertThat(text(file).contains("qzjxvkw")).isTrue();

		// An earlier release left this mode, and a killed clean-up leaves half a copy.
		Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
		Files.writeString(folder.resolve("store.mv.db.tempFile"), text(file).substring(0, 50_000));
		try (ConfigurableApplicationContext advisor = StoreOnly.run(data)) {
			assertThat(mode(file)).isEqualTo("rw-------");
			assertThat(advisor.getBean(Reports.class).delete(deleted.token(), deleted.deletionToken()))
				.isEqualTo(Deletion.DONE);
		}
		assertThat(folder.toFile().list()).containsExactly("store.mv.db");
		assertThat(mode(file)).isEqualTo("rw-------");
		assertThat(text(file).contains("qzjxvkw")).as("the deleted name").isFalse();
		assertThat(text(file).contains("wkvxjzq")).as("the kept name").isTrue();

		try (ConfigurableApplicationContext advisor = StoreOnly.run(data)) {
			Reports reports = advisor.getBean(Reports.class);
			assertThat(reports.find(deleted.token())).isInstanceOf(Lookup.Deleted.class);
			assertThat(reports.files(((Lookup.Found) reports.find(kept.token())).report()).byPath()).isNotEmpty();
		}
	}

	private static Created share(ConfigurableApplicationContext advisor, String cluster) {
		return advisor.getBean(Reports.class)
			.create(Recommendations.ADVISOR.consult(Map.of(), Map.of("cluster", cluster)), true);
	}

	private static String mode(Path file) throws IOException {
		return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
	}

	private static String text(Path file) throws IOException {
		return Files.readString(file, StandardCharsets.ISO_8859_1);
	}

}
