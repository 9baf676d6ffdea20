package dev.pghaadvisor.web.catalogue;

import java.util.List;
import java.util.stream.DoubleStream;

import dev.pghaadvisor.advice.CurrentFigures;
import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.forecast.evidence.DrillSummary;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.report.drawing.FailureChart;
import dev.pghaadvisor.text.Message;

/**
 * Measured outages beside their forecasts, on one axis.
 *
 * @param ticks the axis
 * @param groups one group per failure
 */
record EvidenceChart(List<FailureChart.Tick> ticks, List<Group> groups) {

	/** A failure, with a row for each cluster that went through it. */
	record Group(Message title, List<Row> rows) {
	}

	/** One cluster's runs, on an axis of the given seconds. */
	record Row(CurrentFigures.Cluster cluster, DrillSummary drill, int seconds) {

		/**
		 * The forecast is for the generated files, so it doesn't apply to changed ones.
		 */
		public boolean hasForecast() {
			return this.cluster.evidence().asShipped();
		}

		public Message worst() {
			return DrillSummary.seconds(forecast().worst());
		}

		public String x() {
			return at(forecast().best());
		}

		public String width() {
			return at(forecast().worst() - forecast().best());
		}

		public String expected() {
			return at(forecast().expected());
		}

		public List<String> runs(String client) {
			return this.drill.drill()
				.runs()
				.stream()
				.filter((run) -> run.client().equals(client))
				.map((run) -> at(run.outageSeconds()))
				.toList();
		}

		private Evidence.Expected forecast() {
			return this.drill.drill().forecast();
		}

		private String at(double time) {
			return FailureChart.percent(time, this.seconds);
		}

	}

	static EvidenceChart of(CurrentFigures figures) {
		int seconds = FailureChart.axis(figures.clusters()
			.stream()
			.flatMap((cluster) -> figures.headline().stream().flatMap((one) -> cluster.evidence().drill(one).stream()))
			.map(DrillSummary::drill)
			.flatMapToDouble((drill) -> DoubleStream.concat(DoubleStream.of(drill.forecast().worst()),
					drill.runs().stream().filter(Run::writes).mapToDouble(Run::outageSeconds)))
			.max()
			.orElse(0));
		return new EvidenceChart(FailureChart.ticks(seconds),
				figures.headline()
					.stream()
					.map((scenario) -> new Group(scenario.title(),
							figures.clusters()
								.stream()
								.flatMap((cluster) -> cluster.evidence()
									.drill(scenario)
									.map((drill) -> new Row(cluster, drill, seconds))
									.stream())
								.toList()))
					.toList());
	}

}
