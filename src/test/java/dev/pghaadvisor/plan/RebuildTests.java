package dev.pghaadvisor.plan;

import java.util.Map;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.component.ExamplePlan;
import dev.pghaadvisor.rules.Design;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Rebuild} and the files that it affects. */
class RebuildTests {

	/** pg_basebackup accepts rates from 32 KiB/s to 1024 MiB/s. */
	@ParameterizedTest
	@CsvSource({ "1, 61k, 0.1 MB/s, 1 Mbit/s", "100, 6104k, 6.0 MB/s, 100 Mbit/s", "1000, 60M, 60 MB/s, 1 Gbit/s",
			"1234, 74M, 74 MB/s, 1234 Mbit/s", "2500, 149M, 149 MB/s, 2.5 Gbit/s", "10000, 596M, 596 MB/s, 10 Gbit/s",
			"25000, 1024M, 1024 MB/s, 25 Gbit/s", "400000, 1024M, 1024 MB/s, 400 Gbit/s" })
	void aRebuildUsesHalfTheBandwidth(int link, String maxRate, String speed, String network) {
		Rebuild rebuild = Rebuild.of(plan(link));
		assertThat(rebuild.maxRate()).isEqualTo(maxRate);
		assertThat(rebuild.speed().english()).isEqualTo(speed);
		assertThat(rebuild.network().english()).isEqualTo(network);
	}

	@ParameterizedTest
	@CsvSource({ "100, 23.3 hours", "1000, 2.3 hours", "10000, 14 minutes", "400000, 8 minutes" })
	void aFasterNetworkShortensTheRebuild(int link, String time) {
		assertThat(Rebuild.of(plan(link)).time().english()).isEqualTo(time);
	}

	@Test
	void generatedFilesExplainTheRateLimit() {
		assertThat(config(10_000)).contains("# Use half of the 10 Gbit/s between these hosts.", "- max-rate: 596M\n");
		assertThat(config(100_000)).contains(
				"# Use the highest rate that pg_basebackup accepts. The rest of the 100 Gbit/s", "- max-rate: 1024M\n");
		assertThat(Components.bundle(plan(10_000), Map.of()).file("TROUBLESHOOTING.md").text())
			.contains("takes 14 minutes at 596 MB/s (`max-rate` in `config.yml`)");
	}

	private static String config(int link) {
		return Components.bundle(plan(link), Map.of()).file("hosts/pg1/etc/patroni/config.yml").text();
	}

	private static ClusterPlan plan(int link) {
		return ExamplePlan.of(Design.SIMPLE, Map.of(), Map.of("databaseLinkMbit", link));
	}

}
