package dev.pghaadvisor.report.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import dev.pghaadvisor.forecast.client.ExpectedLane;
import dev.pghaadvisor.forecast.client.Lane;
import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.report.view.ClientLane;
import dev.pghaadvisor.report.view.OutageView;
import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;

/** Places what a client saw on a chart's axis. */
public final class LaneBars {

	private LaneBars() {
	}

	/** Selects the median run for each kind of client. */
	static List<ClientLane> recorded(List<OutageView.Run> runs, int seconds) {
		List<ClientLane> lanes = new ArrayList<>();
		for (String client : List.of(Run.TRANSACTION, Run.POOL, Run.READER)) {
			List<OutageView.Run> recorded = runs.stream()
				.filter((run) -> run.client().equals(client) && !run.saw().isEmpty())
				.sorted(Comparator.comparing(OutageView.Run::seconds))
				.toList();
			if (!recorded.isEmpty()) {
				lanes.add(of(client, recorded.get(recorded.size() / 2).saw(), seconds));
			}
		}
		return lanes;
	}

	static List<ClientLane> expected(List<OutageView.Expected> lanes, int seconds) {
		return lanes.stream().map((lane) -> of(lane.client(), lane.meets(), seconds)).toList();
	}

	static ClientLane of(String client, String met, int seconds) {
		return of(title(client), Lane.parse(met).stretches(), seconds);
	}

	static ClientLane of(Message title, List<Lane.Stretch> met, int seconds) {
		List<ClientLane.Stretch> stretches = new ArrayList<>();
		double from = 0;
		for (Lane.Stretch stretch : met) {
			double until = Math.min(seconds, stretch.until());
			if (until > from) {
				stretches.add(new ClientLane.Stretch(ClientLane.State.valueOf(stretch.state().name()),
						FailureChart.percent(from, seconds), FailureChart.percent(until - from, seconds),
						until - from));
				from = until;
			}
		}
		return new ClientLane(title, stretches);
	}

	private static Message title(String client) {
		return Message.of(switch (client) {
			case Run.TRANSACTION -> "client.transaction";
			case Run.POOL -> "client.pool";
			case ExpectedLane.SESSION -> "client.session";
			default -> "client.reader";
		});
	}

	/** Alt text for the chart. */
	static Message describe(ClientLane lane) {
		return lane.stretches().isEmpty() ? Message.of("client-state.none")
				: Message.joined(", ",
						lane.stretches()
							.stream()
							.map((one) -> Message.of("client-state.lasting",
									Message.of("client-state." + one.state().id()), Decimal.of(one.seconds(), 1)))
							.toList());
	}

}
