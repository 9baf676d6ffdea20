package dev.pghaadvisor.report.drawing;

import java.util.List;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.view.ClientLane;
import dev.pghaadvisor.report.view.OutageView;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link FailureChart}, using a 40-second axis. */
class FailureChartTests {

	private static final String POWEROFF = "leader_poweroff";

	@Test
	void positionsBandsOnTheTimeAxis() {
		FailureChart.Band band = failures(outage(POWEROFF, 10, 20, 40, false)).rows().get(0).bands().get(0);
		assertThat(List.of(band.x(), band.expected(), band.width(), band.most().english())).containsExactly("25.00%",
				"50.00%", "75.00%", "40.0 s");
		assertThat(band.runs("transaction")).containsExactly("50.00%", "75.00%");
		assertThat(band.runs("reader")).isEmpty();
	}

	@Test
	void aLongDelayByQueriesDoesNotSqueezeTheChart() {
		FailureChart chart = failures(new OutageView(POWEROFF, Message.NONE, 10, 20, 40, false, Message.NONE,
				Message.NONE, Message.NONE, "", List.of(), List.of(), new OutageView.Figures(3648,
						Message.plain("20 s"), Message.plain("3648 s"), Message.plain("10 to 3648 s")),
				false));
		assertThat(chart.ticks()).hasSize(5);
		assertThat(chart.rows().get(0).bands().get(0).most().english()).isEqualTo("3648 s");
	}

	@Test
	void manualRepairsHaveNoEndTimeAndNoRuns() {
		FailureChart.Band band = failures(outage("disk_full", 1, 2, 3, true)).rows().get(0).bands().get(0);
		assertThat(band.most().english()).isEqualTo(said("outage.until-fixed"));
		assertThat(band.width()).isEqualTo("100%");
		assertThat(band.runs("transaction")).isEmpty();
	}

	@Test
	void aSecondFailoverWaitsForPatroniInsteadOfAPerson() {
		FailureChart.Band band = failures(new OutageView("failover_again", Message.NONE, 1, 2, 3, true, Message.NONE,
				Message.NONE, Message.NONE, "",
				List.of(new OutageView.Run("transaction", 82, 0, "hangs 26.0, works 90.0, hangs 172.0")), List.of(),
				new OutageView.Figures(3, Message.plain("2 s"), Message.plain("3 s"), Message.plain("1 to 3 s")), true))
			.rows()
			.get(0)
			.bands()
			.get(0);
		assertThat(band.most().english()).isEqualTo(said("outage.until-rejoined"));
		assertThat(band.span().english()).isEqualTo(said("outage.until-rejoined.lead"));
		assertThat(band.lanes()).isEmpty();
	}

	@Test
	void aSecondFailoverInAnEarlierReportKeepsItsWords() {
		FailureChart.Band band = failures(outage("failover_again", 1, 2, 3, true)).rows().get(0).bands().get(0);
		assertThat(band.most().english()).isEqualTo(said("outage.until-fixed"));
	}

	@Test
	void commonFailuresComeFirstAndManualRepairsLast() {
		List<FailureChart.Row> rows = failures(outage("all_dark", 1, 2, 3, true), outage("switchover", 1, 2, 3, false),
				outage("leader_lossy", 1, 30, 60, false), outage(POWEROFF, 10, 20, 40, false))
			.rows();
		assertThat(rows).extracting(FailureChart.Row::scenario)
			.containsExactly(POWEROFF, "switchover", "leader_lossy", "all_dark");
	}

	@Test
	void buildsTheClientTimelineFromTheMedianRun() {
		FailureChart.Row row = failures(outage(POWEROFF, 10, 20, 40, false)).rows().get(0);
		assertThat(row.bands().get(0).lanes()).singleElement().satisfies((lane) -> {
			assertThat(lane.client().english()).isEqualTo(said("client.transaction"));
			assertThat(LaneBars.describe(lane).english()).isEqualTo("works 1.0 s, hangs 29.0 s, works 10.0 s");
			assertThat(lane.stretches()).extracting(ClientLane.Stretch::x).containsExactly("0.00%", "2.50%", "75.00%");
		});
		assertThat(row.lost()).isTrue();
	}

	@Test
	void labelsTheClientTimelineAsComputedWithoutARecording() {
		List<FailureChart.Row> rows = FailureChart
			.of(new ReportWriter(Recommendations.ADVISOR).view(Recommendations.full()).sides())
			.rows();
		assertThat(rows).isNotEmpty().noneMatch(FailureChart.Row::lost).allSatisfy((row) -> {
			FailureChart.Band full = row.bands().get(0);
			assertThat(full.recorded()).isFalse();
			assertThat(full.lanes()).extracting((each) -> each.client().english())
				.containsExactly(said("client.session"), said("client.transaction"), "A pool", "Readers");
		});
		assertThat(rows.get(0).bands().get(0).lanes()).extracting(LaneBars::describe)
			.first()
			.asString()
			.matches("hangs 5.0 s, fails immediately [0-9.]+ s, works [0-9.]+ s");
	}

	private static FailureChart failures(OutageView... outages) {
		return FailureChart.of(List.of(new ReportView.Side("simple", Message.plain("Simple"), true, 3, List.of(),
				Message.NONE, List.of(), List.of(), List.of(), List.of(outages), List.of(), Message.NONE)));
	}

	private static OutageView outage(String scenario, double best, double expected, double worst, boolean unbounded) {
		return new OutageView(scenario, Message.plain(scenario), best, expected, worst, unbounded, Message.NONE,
				Message.NONE, Message.NONE, "",
				List.of(new OutageView.Run("transaction", 20, 0, ""),
						new OutageView.Run("transaction", 30, 2, "works 1.0, hangs 30.0, works 55.0")),
				List.of(new OutageView.Expected("session", "hangs 20.0, works 99.0")),
				new OutageView.Figures(worst, Message.plain(expected + " s"), Message.plain(worst + " s"),
						Message.plain(best + " to " + worst + " s")),
				false);
	}

}
