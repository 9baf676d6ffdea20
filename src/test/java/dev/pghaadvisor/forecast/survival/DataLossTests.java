package dev.pghaadvisor.forecast.survival;

import java.util.Map;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.outage.ForecastsTests;
import dev.pghaadvisor.plan.ExampleAdvice;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link DataLoss}. */
class DataLossTests {

	@Test
	void onlyStrictModeRulesOutALoss() {
		assertThat(DataLoss.of(ForecastsTests.plan(Design.SIMPLE, Map.of(), "60s")).words().english())
			.isEqualTo(said("loss.usually-none"));
		assertThat(
				DataLoss.of(ForecastsTests.plan(Design.SIMPLE, Map.of("synchronous-strict", "on"), "60s")).possible())
			.isFalse();
	}

	@ParameterizedTest
	@CsvSource({ "low, 21", "moderate, 201", "heavy, 1001" })
	void asynchronousLossIsLimitedToTheLagPlusOneTtlOfWal(String load, long megabytes) {
		var advice = ExampleAdvice.of(Design.SIMPLE, Map.of("synchronous-mode", "off", "primary-start-timeout", "300"),
				Map.of("write-load", load));
		DataLoss loss = DataLoss.of(Components.plan(advice, Inventory.example(Shape.of(advice))));
		assertThat(loss.bytes()).isEqualTo(megabytes * 1024 * 1024);
		assertThat(loss.words().english()).isEqualTo("≤ 21 s");
	}

}
