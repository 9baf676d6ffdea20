package dev.pghaadvisor.bundle;

import java.util.Map;

import dev.pghaadvisor.plan.Restore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static dev.pghaadvisor.support.Sentences.ANY;
import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

class SizeEstimatesTests {

	private static final Sample LARGE = Sample.DEFAULT.with(Map.of(), Map.of("databaseSizeGb", 3000));

	@Test
	void theScriptZipsRestoreIncludesTheCloneThatCommitsWaitFor() {
		assertThat(Restore.of(LARGE.plan()).time().english()).isEqualTo("13.4 h");
		assertThat(Restore.of(LARGE.asScriptZip().plan()).time().english()).isEqualTo("20.6 h");
	}

	@Test
	void onlyACloneOfTheLeaderIsCalledThrottled() {
		assertThat(LARGE.recommendation().warnings().toString()).contains(said("rebuild.from-backups", ANY, "6.7 h"))
			.doesNotContain("throttled");
		assertThat(LARGE.asScriptZip().recommendation().warnings().toString()).contains("13.9 hours", "throttled");
	}

	@ParameterizedTest
	@CsvSource({ "none, 50, 4GB, 8192", "none, 4, 1GB, 2048", "none, 10, 3GB, 5120", "host, 50, 4GB, 1024" })
	void withoutAnArchiveMembersKeepWhatARewindNeedsWithinTheirWalSpace(String backups, int walDiskGb, String maxWal,
			long kept) {
		Sample cluster = Sample.DEFAULT.with(Map.of("backups", backups),
				Map.of("walDiskGb", walDiskGb, "postgresqlSettings", Map.of("max_wal_size", maxWal)));
		assertThat(cluster.plan().postgres().megabytes("wal_keep_size")).isEqualTo(kept);
	}

}
