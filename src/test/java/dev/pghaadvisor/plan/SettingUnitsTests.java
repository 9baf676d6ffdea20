package dev.pghaadvisor.plan;

import java.util.List;

import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests that {@link PostgresSettings} reads values as PostgreSQL does. */
class SettingUnitsTests {

	@ParameterizedTest
	@CsvSource({ "shared_buffers, 3GB, 3072", "shared_buffers, 16384, 128", "shared_buffers, 1.5 GB, 1536",
			"maintenance_work_mem, 65536kB, 64", "maintenance_work_mem, 65536, 64", "max_wal_size, 1024, 1024",
			"max_wal_size, 1TB, 1048576" })
	void sizes(String name, String value, long megabytes) {
		assertThat(with(name, value).megabytes(name)).isEqualTo(megabytes);
	}

	@ParameterizedTest
	@CsvSource({ "1min, 60", "30s, 30", "500, 0.5", "4h, 14400" })
	void times(String value, double seconds) {
		assertThat(with("max_standby_streaming_delay", value).seconds("max_standby_streaming_delay"))
			.isEqualTo(seconds);
	}

	@ParameterizedTest
	@ValueSource(strings = { "4gb", "4G", "4s", "much", "" })
	void aWrongUnitIsRefusedWithTheValidOnes(String value) {
		assertThatIllegalArgumentException().isThrownBy(() -> with("shared_buffers", value))
			.withMessageContainingAll("shared_buffers", "kB, MB, GB");
	}

	private static PostgresSettings with(String name, String value) {
		return new PostgresSettings(List
			.of(new PostgresSettings.Setting(name, value, Message.plain("A test."), PostgresSettings.Scope.LOCAL)));
	}

}
