package dev.pghaadvisor.store;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

import javax.sql.DataSource;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.support.Cache;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;

/** Opens stores in which the H2 of an earlier release has crashed. */
@Exhaustive
@TimeLimited
@Requires(Requirement.HOST_SHELL)
class OlderStoreIT {

	/** The delay keeps H2's background writer from racing with the crash. */
	private static final String URL = "jdbc:h2:./crashed;WRITE_DELAY=600000";

	/** Leaves new, changed and deleted rows unfinished. */
	private static final String CRASH = """
			runscript from 'all.sql';
			insert into artifact select 'a' || x, repeat('z', 500000) from system_range(1, 2);
			set autocommit off;
			insert into artifact select 'unfinished' || x, repeat('z', 300) from system_range(1, 200);
			update artifact set bytes = X'00' where sha256 <> 'a1';
			delete from report;
			checkpoint sync;
			shutdown immediately;
			""";

	@ParameterizedTest
	@ValueSource(strings = { "2.4.240", "2.5.252" })
	void committedRowsSurviveAndUnfinishedOnesGo(String version, @TempDir Path folder) {
		String token;
		Map<String, byte[]> files;
		int artifacts;
		try (ConfigurableApplicationContext advisor = StoreOnly.run("--advisor.data=" + folder.resolve("first"))) {
			token = advisor.getBean(Reports.class).create(Recommendations.simple(), true).token();
			files = files(advisor, token);
			artifacts = artifactsWhere(advisor, "true") + 2;
			sql(advisor).sql("script to '" + folder.resolve("all.sql") + "'").query().listOfRows();
		}

		Command
			.of("java", "-cp", jar(version), "org.h2.tools.Shell", "-url", URL, "-user", "sa", "-password", "", "-sql",
					CRASH)
			.in(folder)
			.run()
			.orThrow();
		assertThat(folder.resolve("crashed.mv.db")).content(StandardCharsets.ISO_8859_1).contains("unfinished200");

		try (ConfigurableApplicationContext advisor = StoreOnly.run("--advisor.data=" + folder.resolve("crashed"))) {
			assertThat(files(advisor, token)).isNotEmpty().containsExactlyInAnyOrderEntriesOf(files);
			assertThat(artifactsWhere(advisor, "octet_length(bytes) > 1")).as("in the table").isEqualTo(artifacts);
			assertThat(artifactsWhere(advisor, "sha256 > ''")).as("in its primary key").isEqualTo(artifacts);
		}
	}

	private static String jar(String version) {
		return Cache.ofThisUser()
			.folder("h2-" + version,
					(target) -> Command
						.of("mvn", "-B", "-q", "dependency:copy", "-Dartifact=com.h2database:h2:" + version,
								"-DoutputDirectory=" + target)
						.within(600)
						.run()
						.orThrow())
			.resolve("h2-" + version + ".jar")
			.toString();
	}

	private static int artifactsWhere(ConfigurableApplicationContext advisor, String condition) {
		return sql(advisor).sql("select count(*) from artifact where " + condition).query(Integer.class).single();
	}

	private static JdbcClient sql(ConfigurableApplicationContext advisor) {
		return JdbcClient.create(advisor.getBean(DataSource.class));
	}

	private static Map<String, byte[]> files(ConfigurableApplicationContext advisor, String token) {
		Reports reports = advisor.getBean(Reports.class);
		return reports.files(((Lookup.Found) reports.find(token)).report()).byPath();
	}

}
