package dev.pghaadvisor.forecast.evidence;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.client.ClientState;
import dev.pghaadvisor.forecast.client.Lane;
import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.forecast.evidence.DesignRecording.Client;
import dev.pghaadvisor.text.Message;

/** What each client saw during one failure, with a column for each recorded setup. */
public record DesignTable(RecordedFailure failure, List<RecordedSetup> setups, List<Row> rows) {

	public static final List<String> CLIENTS = List.of(Run.TRANSACTION, Run.POOL, DesignRecording.WAITING,
			DesignRecording.TUNED, Run.READER);

	public record Row(Message title, List<Message> cells) {
	}

	public static List<DesignTable> of() {
		return Stream.of(RecordedFailure.values()).map(DesignTable::of).toList();
	}

	private static DesignTable of(RecordedFailure failure) {
		List<RecordedSetup> setups = Stream.of(RecordedSetup.values())
			.filter((setup) -> !failure.takes(setup).isEmpty())
			.toList();
		List<List<Client>> columns = setups.stream()
			.map((setup) -> failure.takes(setup).stream().flatMap((take) -> take.clients().stream()).toList())
			.toList();
		List<Row> rows = new ArrayList<>();
		CLIENTS.forEach((name) -> rows.add(row(title(name), columns,
				(all) -> gap(all.stream().filter((client) -> client.client().equals(name)).toList()))));
		rows.add(row(Message.of("designs.row.read-only"), columns, DesignTable::readOnly));
		rows.add(row(Message.of("designs.row.lost"), columns, DesignTable::lost));
		return new DesignTable(failure, setups, rows);
	}

	private static Row row(Message title, List<List<Client>> columns, Function<List<Client>, Message> cell) {
		return new Row(title, columns.stream().map(cell).toList());
	}

	public static Message title(String client) {
		return Message.of(switch (client) {
			case Run.TRANSACTION -> "designs.row.transaction";
			case Run.POOL -> "designs.row.pool";
			case Run.READER -> "designs.row.reader";
			case DesignRecording.WAITING -> "designs.row.defaults";
			case DesignRecording.TUNED -> "designs.row.tuned";
			default -> throw new IllegalArgumentException("Unknown client " + client);
		});
	}

	private static Message lost(List<Client> runs) {
		return Message.of("designs.count", runs.stream().mapToInt(Client::lostWrites).sum());
	}

	/**
	 * The longest time, because the number of errors mostly shows how fast a client
	 * retries.
	 */
	public static Message readOnly(List<Client> runs) {
		OptionalDouble longest = runs.stream()
			.filter((client) -> client.readOnlyErrors() > 0)
			.mapToDouble((client) -> Lane.parse(client.saw()).secondsIn(ClientState.READ_ONLY))
			.max();
		return longest.isEmpty() ? Message.of("designs.no-errors")
				: Message.of("designs.for-up-to", (int) Math.max(1, Math.ceil(longest.getAsDouble())));
	}

	/**
	 * How long a client went without a result, in whole seconds. The reader has no runs
	 * without HAProxy.
	 */
	public static Message gap(List<Client> runs) {
		if (runs.isEmpty()) {
			return Message.of("designs.no-read-port");
		}
		long waiting = runs.stream().filter(Client::stillWaiting).count();
		if (waiting > 0) {
			return (waiting == runs.size()) ? Message.of("designs.hangs")
					: Message.of("designs.hangs-sometimes", waiting, runs.size());
		}
		// For these clients, the question is how soon they learn of the failure.
		return List.of(DesignRecording.WAITING, DesignRecording.TUNED).contains(runs.get(0).client())
				? Message.of("designs.longest-wait", range(runs, Client::longestHangSeconds))
				: range(runs, Client::outageSeconds);
	}

	private static Message range(List<Client> runs, ToDoubleFunction<Client> seconds) {
		DoubleSummaryStatistics all = runs.stream().mapToDouble(seconds).summaryStatistics();
		if (all.getMax() < 1) {
			return Message.of("designs.under-a-second");
		}
		long least = Math.round(all.getMin());
		long most = Math.round(all.getMax());
		return (least == most) ? Message.of("designs.seconds", most) : Message.of("designs.range", least, most);
	}

}
