package dev.pghaadvisor.forecast;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.forecast.evidence.DesignRecording;
import dev.pghaadvisor.forecast.evidence.DesignRecording.Client;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.evidence.RecordedFailure;
import dev.pghaadvisor.forecast.evidence.RecordedSetup;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.report.drawing.ReplayChart;
import dev.pghaadvisor.report.drawing.Replays;
import dev.pghaadvisor.report.view.Replay;
import dev.pghaadvisor.rules.Design;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * Holds what the pages say about HAProxy against the recordings. If a new recording fails
 * a test, correct the sentences.
 */
class DesignClaimsTests {

	private static List<Client> runs(RecordedFailure failure, RecordedSetup setup, String client) {
		return failure.takes(setup).stream().flatMap((take) -> take.client(client).stream()).toList();
	}

	private static double median(RecordedFailure failure, RecordedSetup setup) {
		return runs(failure, setup, Run.TRANSACTION).stream().mapToDouble(Client::outageSeconds).sorted().toArray()[1];
	}

	private static String manual() throws IOException {
		return Files.readString(Path.of("docs/simple-or-full.md"));
	}

	@Test
	void allSetupsHaveTheSameAnswersLoadAndTimers() {
		assertThat(Stream.of(RecordedSetup.values())
			.map(RecordedSetup::recording)
			.map((one) -> List.of(one.answers(), one.load(), one.timers()))
			.distinct()).hasSize(1);
	}

	@ParameterizedTest
	@EnumSource
	void everyFailureRanThreeTimesAndLostNoCommit(RecordedFailure failure) {
		assertThat(Replays.setups(failure)).contains(RecordedSetup.SHARED_HOSTS);
		Stream.concat(Stream.of(RecordedSetup.SIMPLE), Replays.setups(failure).stream())
			.forEach((setup) -> assertThat(failure.takes(setup)).hasSize(3)
				.flatMap(DesignRecording.Take::clients)
				.allMatch((client) -> client.lostWrites() == 0));
	}

	@ParameterizedTest
	@EnumSource(names = { "OTHER_HOST", "BROKEN_LINK" }, mode = EnumSource.Mode.EXCLUDE)
	void haproxyDoesNotShortenAFailover(RecordedFailure failure) {
		assertThat(Replays.setups(failure))
			.allSatisfy((setup) -> assertThat(medianGain(failure, setup)).isCloseTo(0, within(2.0)));
	}

	/**
	 * Compares run with run, because each number fails at its own point of Patroni's
	 * loop. A fault at the loop's end can slip into the next one, and costs 10 s more.
	 */
	private static double medianGain(RecordedFailure failure, RecordedSetup setup) {
		List<Client> simple = runs(failure, RecordedSetup.SIMPLE, Run.TRANSACTION);
		List<Client> full = runs(failure, setup, Run.TRANSACTION);
		return IntStream.range(0, simple.size())
			.mapToDouble((run) -> simple.get(run).outageSeconds() - full.get(run).outageSeconds())
			.sorted()
			.toArray()[1];
	}

	@ParameterizedTest
	@EnumSource(names = { "SHARED_HOSTS", "OWN_HOSTS" })
	void aSurvivingHaproxyClosesAWaitingQueryAndKeepsReadsWorking(RecordedSetup setup) {
		for (RecordedFailure failure : List.of(RecordedFailure.POWER_LOSS, RecordedFailure.FREEZE)) {
			assertThat(runs(failure, setup, DesignRecording.WAITING)).allMatch((run) -> run.longestHangSeconds() < 10);
			assertThat(runs(failure, setup, Run.READER)).allMatch((run) -> run.outageSeconds() < 2);
		}
	}

	@ParameterizedTest
	@EnumSource
	void aClientWithDefaultsHangsExactlyIfTheDeadHostHadTheVip(RecordedSetup setup) {
		assertThat(Stream.of(RecordedFailure.POWER_LOSS, RecordedFailure.OTHER_HOST)
			.flatMap((failure) -> failure.takes(setup).stream()))
			.anyMatch((take) -> take.moments().get(0).vip().contains(take.failed()))
			.allSatisfy((take) -> assertThat(take.client(DesignRecording.WAITING).orElseThrow().stillWaiting())
				.isEqualTo(take.moments().get(0).vip().contains(take.failed())));
	}

	@ParameterizedTest
	@EnumSource
	void ourSettingsLeaveNoClientHanging(RecordedSetup setup) {
		assertThat(Stream.of(RecordedFailure.values())
			.flatMap((failure) -> runs(failure, setup, DesignRecording.TUNED).stream())).isNotEmpty()
			.noneMatch(Client::stillWaiting);
		assertThat(Stream.of(RecordedFailure.values())
			.filter(RecordedFailure::cutsPower)
			.flatMap((failure) -> runs(failure, setup, DesignRecording.TUNED).stream()))
			.allMatch((run) -> run.longestHangSeconds() < 30);
	}

	@ParameterizedTest
	@EnumSource(names = { "SHARED_HOSTS", "OWN_HOSTS" })
	void onlyTheFullDesignHasASecondHostThatInterruptsWrites(RecordedSetup setup) {
		assertThat(median(RecordedFailure.OTHER_HOST, RecordedSetup.SIMPLE)).isLessThan(1);
		assertThat(median(RecordedFailure.OTHER_HOST, setup)).isGreaterThan(1);
	}

	@Test
	void aBrokenLinkOnlyStopsWritesBehindHaproxyAndForAtMost20Seconds() {
		assertThat(median(RecordedFailure.BROKEN_LINK, RecordedSetup.SIMPLE)).isLessThan(1);
		assertThat(Replays.setups(RecordedFailure.BROKEN_LINK))
			.flatMap((setup) -> runs(RecordedFailure.BROKEN_LINK, setup, Run.TRANSACTION))
			.isNotEmpty()
			.allSatisfy((run) -> assertThat(run.outageSeconds()).isBetween(1.0, 20.0));
	}

	@Test
	void theReplayDrawsNoLineOverABrokenLink() {
		ReplayChart chart = new ReplayChart(Replays.of(RecordedFailure.BROKEN_LINK, RecordedSetup.SHARED_HOSTS));
		Replay.Side full = chart.replay().sides().get(1);
		assertThat(chart.toLeader(full, full.phases().get(0))).isNotEmpty();
		assertThat(chart.toLeader(full, full.phases().get(1))).isEmpty();
	}

	@ParameterizedTest
	@EnumSource(names = { "FREEZE", "CUT_OFF" })
	void onlyWithoutHaproxyDoesALivingHostHangClients(RecordedFailure failure) {
		assertThat(runs(failure, RecordedSetup.SIMPLE, DesignRecording.WAITING)).anyMatch(Client::stillWaiting);
		assertThat(Replays.setups(failure)).flatMap((setup) -> runs(failure, setup, DesignRecording.WAITING))
			.noneMatch(Client::stillWaiting);
	}

	@Test
	void theManualCountsTheReadOnlyErrorsOfAllRecordings() throws IOException {
		assertThat(manual()).contains(
				"the simple design had them in %s runs, and the full one in %s".formatted(readOnly(Design.SIMPLE, true),
						readOnly(Design.FULL, true)),
				"the simple design had them in %s runs, and the full one in %s"
					.formatted(readOnly(Design.SIMPLE, false), readOnly(Design.FULL, false)));
	}

	/**
	 * Counts the runs with unaltered files in which a write reached a read-only server.
	 */
	private static String readOnly(Design design, boolean cutOff) {
		Predicate<String> wanted = (scenario) -> scenario.equals(Scenario.LEADER_PEERCUT.id()) == cutOff;
		Stream<Integer> compared = Stream.of(RecordedSetup.values())
			.filter((setup) -> (setup == RecordedSetup.SIMPLE) == (design == Design.SIMPLE))
			.map(RecordedSetup::recording)
			.distinct()
			.flatMap((one) -> one.takes().stream())
			.filter((take) -> wanted.test(take.scenario()))
			.map((take) -> take.clients().stream().mapToInt(Client::readOnlyErrors).sum());
		Stream<Integer> others = Measurements.bundled()
			.files()
			.values()
			.stream()
			.filter((one) -> one.asShipped() && one.shape().design() == design)
			.flatMap((one) -> one.drills().stream())
			.filter((drill) -> wanted.test(drill.scenario()))
			.flatMap((drill) -> drill.runs()
				.stream()
				.collect(Collectors.groupingBy(Run::run, Collectors.summingInt(Run::readOnlyErrors)))
				.values()
				.stream());
		List<Integer> errors = Stream.concat(compared, others).toList();
		return errors.stream().filter((count) -> count > 0).count() + " of " + errors.size();
	}

	@ParameterizedTest
	@EnumSource
	void everyReplayEndsWithALeaderThatClientsReach(RecordedFailure failure) {
		assertThat(Replays.setups(failure)).flatMap((setup) -> Replays.of(failure, setup).sides())
			.allSatisfy((side) -> {
				Replay.Phase last = side.phases().getLast();
				assertThat(last.leader()).isNotEqualTo(side.failed());
				assertThat(new ReplayChart(Replays.of(failure, RecordedSetup.SHARED_HOSTS)).toLeader(side, last))
					.isNotEmpty();
			});
	}

}
