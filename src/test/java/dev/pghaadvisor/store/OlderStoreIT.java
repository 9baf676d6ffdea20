package dev.pghaadvisor.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import javax.sql.DataSource;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.OlderStore;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Follows docs/upgrade.md with a store in which an earlier release has crashed. */
@Exhaustive
@TimeLimited
@Requires(Requirement.HOST_SHELL)
@ExtendWith(OutputCaptureExtension.class)
class OlderStoreIT {

	@Test
	void theDocumentedCommandsKeepTheReportsAndTheOriginal(@TempDir Path folder, CapturedOutput output)
			throws IOException {
		String option = "--advisor.data=" + folder.resolve("data/advisor");
		String token;
		Map<String, byte[]> files;
		try (ConfigurableApplicationContext advisor = StoreOnly.run(option)) {
			token = advisor.getBean(Reports.class).create(Recommendations.simple(), true).token();
			files = files(advisor, token);
		}
		OlderStore.crashIn(folder);
		byte[] original = Files.readAllBytes(folder.resolve("data/advisor.mv.db"));
		assertThatException().isThrownBy(() -> StoreOnly.run(option).close());
		assertThat(output).contains("'Convert an older store' in docs/upgrade.md");

		Path jar = Path.of(System.getProperty("advisor.jar"));
		Files.copy(jar, folder.resolve(jar.getFileName()));
		Command convert = Command.of("sh", "-c", OlderStore.documented("mkdir data/convert")).in(folder).within(600);
		convert.run().orThrow();
		assertThat(convert.run().text()).as("a second run").contains("original.mv.db", "exists");

		try (ConfigurableApplicationContext advisor = StoreOnly.run(option)) {
			assertThat(files(advisor, token)).isNotEmpty().containsExactlyInAnyOrderEntriesOf(files);
		}
		assertThat(folder.resolve("data/original.mv.db")).hasBinaryContent(original);
	}

	/** After rows this large, H2 misreads the key's page without an error. */
	@Test
	void aStoreWhoseKeyMissesZipsIsRefusedAndUnchanged(@TempDir Path folder, CapturedOutput output) throws IOException {
		String option = "--advisor.data=" + folder.resolve("data/advisor");
		try (ConfigurableApplicationContext advisor = StoreOnly.run(option)) {
			JdbcClient.create(advisor.getBean(DataSource.class))
				.sql("insert into artifact select 'a' || x, repeat('z', 500000) from system_range(1, 2)")
				.update();
		}
		OlderStore.crashIn(folder);
		byte[] original = Files.readAllBytes(folder.resolve("data/advisor.mv.db"));
		assertThatException().isThrownBy(() -> StoreOnly.run(option).close());
		assertThat(output).contains("artifact and its primary key have different rows", "'Convert an older store'");
		assertThat(folder.resolve("data/advisor.mv.db")).hasBinaryContent(original);
	}

	private static Map<String, byte[]> files(ConfigurableApplicationContext advisor, String token) {
		Reports reports = advisor.getBean(Reports.class);
		return reports.files(((Lookup.Found) reports.find(token)).report()).byPath();
	}

}
