package dev.pghaadvisor.report;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Disk;
import dev.pghaadvisor.plan.inventory.Hardware;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The order grows with the database, in steps. */
class GrowingOrderTests {

	@ParameterizedTest
	@ValueSource(ints = { 49, 50, 99, 149, 299, 499, 500, 599, 699, 849, 999, 1999, 3999, 7999, 15_999 })
	void oneMoreGigabyteDoublesNoFigure(int gigabytes) {
		List<Integer> before = figures(gigabytes);
		List<Integer> after = figures(gigabytes + 1);
		for (int figure = 0; figure < before.size(); figure++) {
			assertThat(after.get(figure)).as("%s and %s", before, after)
				.isBetween(before.get(figure), 2 * before.get(figure) - 1);
		}
	}

	@Test
	void tenTerabytesGetLargerHosts() {
		assertThat(figures(10_000).get(0)).isGreaterThan(2 * figures(501).get(0));
		assertThat(figures(10_000).get(1)).isGreaterThan(2 * figures(501).get(1));
	}

	@ParameterizedTest
	@CsvSource({ "small, 45", "small, 50", "medium, 450", "medium, 500", "large, 1000" })
	void aTypedSizeNeedsNoMoreThanTheAssumedSizeAboveIt(String workload, int gigabytes) {
		ClusterPlan assumed = Recommendations.ADVISOR.evaluate(Map.of("workload", workload), Map.of()).plan();
		ClusterPlan typed = Recommendations.ADVISOR.evaluate(Map.of(), Map.of("databaseSizeGb", gigabytes)).plan();
		assertThat(Hardware.of(assumed.inventory()).covers(Hardware.of(typed.inventory()))).isTrue();
		assertThat(Disk.backupGb(typed)).isLessThanOrEqualTo(Disk.backupGb(assumed));
	}

	private static List<Integer> figures(int gigabytes) {
		// The connections that we assume change with the size's class.
		ClusterPlan plan = Recommendations.ADVISOR
			.evaluate(Map.of("connections", "under-100"), Map.of("databaseSizeGb", gigabytes))
			.plan();
		Hardware host = Hardware.of(plan.inventory());
		return List.of(host.cores(), host.memoryGb(), host.walDiskGb(), Disk.dataGb(plan), Disk.backupGb(plan));
	}

}
