package dev.pghaadvisor.forecast;

import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.evidence.DesignRecording;
import dev.pghaadvisor.forecast.evidence.DesignRecording.Client;
import dev.pghaadvisor.forecast.evidence.RecordedSetup;
import dev.pghaadvisor.report.Replay;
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

	private static List<Client> afterPowerLoss(RecordedSetup setup, String client) {
		List<Client> runs = setup.takes(Scenario.LEADER_POWEROFF)
			.stream()
			.map((take) -> take.client(client).orElseThrow())
			.toList();
		assertThat(runs).hasSize(3);
		return runs;
	}

	private static double median(RecordedSetup setup) {
		return afterPowerLoss(setup, Run.TRANSACTION).stream().mapToDouble(Client::outageSeconds).sorted().toArray()[1];
	}

	@Test
	void allSetupsHaveTheSameAnswersLoadAndTimers() {
		assertThat(Stream.of(RecordedSetup.values())
			.map(RecordedSetup::recording)
			.map((one) -> List.of(one.answers(), one.load(), one.timers()))
			.distinct()).hasSize(1);
	}

	@ParameterizedTest
	@EnumSource(names = "SIMPLE", mode = EnumSource.Mode.EXCLUDE)
	void keepalivedAloneFailsOverAboutAsFast(RecordedSetup setup) {
		assertThat(median(RecordedSetup.SIMPLE)).isCloseTo(median(setup), within(3.0));
	}

	@ParameterizedTest
	@EnumSource(names = { "SHARED_HOSTS", "OWN_HOSTS" })
	void aSurvivingHaproxyClosesAWaitingQueryAndKeepsReadsWorking(RecordedSetup setup) {
		assertThat(afterPowerLoss(setup, DesignRecording.WAITING)).allMatch((run) -> run.longestHangSeconds() < 10);
		assertThat(afterPowerLoss(setup, Run.READER)).allMatch((run) -> run.outageSeconds() < 2);
	}

	@ParameterizedTest
	@EnumSource(names = { "SIMPLE", "VIP_ON_LEADER" })
	void aQueryHangsIfItsEntryPointDies(RecordedSetup setup) {
		assertThat(afterPowerLoss(setup, DesignRecording.WAITING)).allMatch(Client::stillWaiting);
	}

	@ParameterizedTest
	@EnumSource(names = { "SHARED_HOSTS", "OWN_HOSTS" })
	void theReplayEndsWithANewLeaderThatClientsReach(RecordedSetup setup) {
		assertThat(Replay.of(setup).sides()).hasSize(2).allSatisfy((side) -> {
			Replay.Phase last = side.phases().get(side.phases().size() - 1);
			assertThat(side.phases().get(0).leader()).isEqualTo(side.failed());
			assertThat(last.leader()).isNotEqualTo(side.failed());
			assertThat(side.toLeader(last)).isNotEmpty();
		});
	}

}
