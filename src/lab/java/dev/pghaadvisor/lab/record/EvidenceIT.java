package dev.pghaadvisor.lab.record;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.LabOption;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.client.BackgroundLoad;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.drill.Drill;
import dev.pghaadvisor.lab.drill.Stage;
import dev.pghaadvisor.lab.machine.Servers;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Records the evidence (see src/lab/README.md). {@code --cluster} selects the cluster,
 * and {@code --only} selects the scenarios. {@code --runs} limits the new runs.
 */
@Lab
@OnTheApplication
class EvidenceIT {

	private static final List<String> DRILLS = LabOption.ONLY.words();

	private static final int MOST_RUNS = LabOption.RUNS.numberOr(Integer.MAX_VALUE);

	@Autowired
	private MockMvcTester application;

	static Stream<RecordedCluster> clusters() {
		return LabOption.CLUSTER.words().stream().map(RecordedCluster::of);
	}

	/** A whole recording must give the published table its ranges. */
	private static int mostRuns(Drill drill) {
		boolean published = List.of("leader_poweroff", "postgres_crash", "switchover").contains(drill.name());
		return (DRILLS.isEmpty() && published) ? Math.max(3, MOST_RUNS) : MOST_RUNS;
	}

	@ParameterizedTest
	@MethodSource("clusters")
	void recordsTheEvidence(RecordedCluster recorded) throws IOException {
		Download download = Download.of(this.application, recorded.options(),
				Map.of("design", recorded.plan().shape().design().id()));
		Stopwatch stopwatch = new Stopwatch(recorded.name());
		try (Servers servers = stopwatch.part("booting", () -> Servers.boot(recorded.plan()))) {
			Deployment deployment = new Deployment(servers, download, stopwatch);
			deployment.unpackAndPrepare();
			deployment.change(recorded.alteration());
			deployment.install();
			deployment.verify();
			try (Stage stage = Stage.set(servers, recorded.plan(), deployment.applicationPassword())) {
				stage.keepBusy(BackgroundLoad.LIGHT);
				EvidenceFile file = new EvidenceFile(EvidenceFolder.fileOf(recorded), recorded.plan(),
						recorded.options(), recorded.altered(), Components.fingerprint(recorded.plan()),
						stage.cluster().versions());
				Map<String, Evidence.Drill> known = file.known();
				Recording recording = new Recording(stage);
				recording.play(Recording.drills(Forecasts.of(recorded.plan()))
					.stream()
					.filter((drill) -> DRILLS.isEmpty() || DRILLS.contains(drill.name()))
					.map((drill) -> drill.atMost(mostRuns(drill)))
					.toList(), EvidenceFile.runs(known), (played) -> file.write(known, played));
				assertThat(recording.runs()).isNotEmpty();
			}
		}
		stopwatch.total();
	}

}
