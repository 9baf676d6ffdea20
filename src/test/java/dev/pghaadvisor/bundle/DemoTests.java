package dev.pghaadvisor.bundle;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Demo;
import dev.pghaadvisor.advice.OutageFigures;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.settings.Watchdog;
import dev.pghaadvisor.review.Reviews;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

import static org.assertj.core.api.Assertions.assertThat;

/** The laptop demo's plan and files. The lab's suite {@code demo} runs them. */
class DemoTests {

	@Test
	void everyPresetIsShownAsItIs() {
		assertThat(Reviews.ADVISOR.ruleBook().presets()).isNotEmpty().allSatisfy((preset) -> {
			Demo demo = new Demo(Reviews.ADVISOR.evaluate(preset.answers(), Map.of()).plan());
			assertThat(demo.differences()).isEmpty();
			compare(demo);
		});
	}

	@Test
	void theReadmeHasThePagesForecast() {
		assertThat(Reviews.ADVISOR.ruleBook().presets()).isNotEmpty().allSatisfy((preset) -> {
			Recommendation page = Reviews.ADVISOR.consult(preset.answers(), Map.of());
			OutageFigures shown = OutageFigures.of(Recommendations.forecasts(page)
				.stream()
				.filter((forecast) -> forecast.scenario() == Scenario.LEADER_POWEROFF)
				.findFirst()
				.orElseThrow(), page.assessment());
			assertThat(new Demo(page.plan()).bundle().file("README.md").text()).containsPattern("Kill the leader .* "
					+ shown.usually().english() + ", at most " + shown.atMost().english() + " [|]");
		});
	}

	@Test
	void strictModeOnTwoHostsGetsNoTimeForAFailedLeader() {
		ClusterPlan plan = Reviews.ADVISOR
			.evaluate(Recommendations.answers("hosts=two-and-witness&rpo=zero&without-standby=stop"), Map.of())
			.plan();
		assertThat(new Demo(plan).bundle().file("README.md").text())
			.containsPattern("Kill the leader .* stopped until you undo it [|]");
	}

	@Test
	void demosWithOtherFilesHaveOtherFolders() {
		assertThat(Stream.of("rto=30s", "rto=minutes")
			.map((answer) -> new Demo(Reviews.ADVISOR.evaluate(Recommendations.answers(answer), Map.of()).plan()))
			.map((demo) -> demo.bundle().name())).allMatch((name) -> name.matches("demo-full-\\w{6}"))
			.doesNotHaveDuplicates();
	}

	static void compare(Demo demo) {
		ClusterPlan plan = demo.plan();
		ClusterPlan real = demo.real();
		List<String> differs = demo.differences()
			.stream()
			.map((one) -> one.key().replace("demo.differs.", ""))
			.toList();
		assertThat(plan.shape().design()).isEqualTo(real.shape().design());
		assertThat(plan.patroni()).isEqualTo(real.patroni());
		assertThat(plan.synchronous()).isEqualTo(real.synchronous());
		assertThat(plan.shape().nodes().equals(real.shape().nodes()))
			.isNotEqualTo(differs.contains("single") || differs.contains("etcd"));
		assertThat(plan.watchdog()).isEqualTo(Watchdog.NONE);
		Bundle bundle = demo.bundle();
		Map<String, Map<String, Map<String, ?>>> compose = new Yaml().load(bundle.file("compose.yaml").text());
		assertThat(compose.get("services")).hasSize(plan.hosts().size() + 1);
		plan.hosts()
			.forEach((host) -> assertThat(compose.get("services").get(host.name().value()).get("environment"))
				.hasToString("{ADDRESS=" + host.address() + "}"));
		assertThat(bundle.file("hosts/pg1/etc/patroni/config.yml").text().replaceAll("#.*", ""))
			.doesNotContain("pgbackrest", "standby_cluster:");
		assertThat(bundle.file("README.md").text().lines()).hasSizeLessThan(60);
	}

}
