package dev.pghaadvisor.component.cluster.patroni;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Sample;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.component.ExamplePlan;
import dev.pghaadvisor.plan.ExampleAdvice;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link SizeConcerns}. */
class SizeConcernsTests {

	@Test
	void doesNotWarnIfConnectionsFitInMemory() {
		assertThat(concerns(12, "500")).isEmpty();
		assertThat(concerns(1, "100")).singleElement();
	}

	@ParameterizedTest
	@CsvSource({ "1, 1000, 22", "8, 1000, 22", "1, 500, 11" })
	void warnsAboutTooManyConnectionsAndShowsTheRequiredMemory(int memory, String connections, int enough) {
		Finding concern = concerns(memory, connections).get(0);
		assertThat(concern.message().english()).startsWith(connections + " connections can use ");
		assertThat(concern.change().english()).startsWith("Give each database host " + enough + " GB");
		assertThat(concerns(enough, connections)).isEmpty();
	}

	/** The admin who builds the cluster might not have the report. */
	@Test
	void theReadmeOfEachZipRepeatsTheWarning() {
		Sample small = Sample.DEFAULT.with(Map.of("connections", "100-500"), Map.of("databaseMemoryGb", 8));
		assertThat(List.of(small, small.asScriptZip()))
			.allSatisfy((sample) -> assertThat(sample.bundle().file("README.md").text()).contains(
					"**Not enough memory for all connections.** 500 connections can use ", "Give each database host "));
	}

	@ParameterizedTest
	@CsvSource({ "large, heavy, 50, 1.5 MB/s, 163", "medium, heavy, 50, 3.1 MB/s, 82",
			"large, moderate, 10, 0.3 MB/s, 33" })
	void warnsWithTheRequiredDiskSizeIfACloneWouldLoseItsSlot(String size, String load, int disk, String maxWalRate,
			int enough) {
		Finding concern = copying(size, load, disk).get(0);
		assertThat(concern.message().english()).contains(maxWalRate);
		assertThat(concern.change().english()).startsWith("Provide " + enough + " GB of disk space for WAL");
		assertThat(copying(size, load, enough)).isEmpty();
	}

	@Test
	void doesNotWarnIfCloningIsFastEnough() {
		assertThat(copying("medium", "moderate", 50)).isEmpty();
		assertThat(copying("small", "heavy", 50)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "large, heavy, 50, 3.3 Gbit/s, 3300", "medium, heavy, 50, 1.7 Gbit/s, 1700" })
	void suggestsANetworkThatIsFastEnough(String size, String load, int disk, String network, int link) {
		assertThat(copying(size, load, disk).get(0).change().english())
			.contains("connect the database hosts at " + network);
		assertThat(copying(size, load, disk, link)).isEmpty();
		assertThat(copying(size, load, disk, link - 200)).isNotEmpty();
	}

	@Test
	void noNetworkIsSuggestedIfNoneIsFastEnough() {
		Finding concern = copying("large", "heavy", 1).get(0);
		assertThat(concern.change().english()).startsWith("Provide ")
			.contains(" GB of disk space for WAL")
			.doesNotContain("connect");
		assertThat(copying("large", "heavy", 1, 400_000)).singleElement();
	}

	private static List<Finding> copying(String size, String load, int disk) {
		return copying(size, load, disk, 1000);
	}

	@Test
	void warnsAboutASlowCloneAndShowsItsDuration() {
		assertThat(rebuilding("large", 1000)).singleElement()
			.satisfies((finding) -> assertThat(finding.message().english())
				.contains("rebuilding its copy of the data takes about 4.6 hours"));
		assertThat(rebuilding("large", 2000)).isEmpty();
		assertThat(rebuilding("medium", 1000)).isEmpty();
	}

	private static List<Finding> rebuilding(String size, int link) {
		return all(size, "low", 50, link).filter((finding) -> finding.rule().equals("rebuild-takes-hours")).toList();
	}

	private static List<Finding> copying(String size, String load, int disk, int link) {
		return all(size, load, disk, link).filter((finding) -> finding.rule().equals("copy-outruns-its-slot")).toList();
	}

	private static Stream<Finding> all(String size, String load, int disk, int link) {
		Advice advice = ExampleAdvice.of(Design.FULL, Map.of(), Map.of("workload", size, "write-load", load));
		return SizeConcerns.of(Components.plan(advice, Inventory.parse(Shape.of(advice),
				Map.of("walDiskGb", disk, "databaseMemoryGb", 64, "databaseLinkMbit", link))))
			.stream();
	}

	private static List<Finding> concerns(int memory, String connections) {
		return SizeConcerns.of(ExamplePlan.of(Design.FULL, Map.of("max-connections", connections),
				Map.of("databaseMemoryGb", memory)));
	}

}
