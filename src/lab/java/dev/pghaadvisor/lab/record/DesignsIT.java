package dev.pghaadvisor.lab.record;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.RecordingJson;
import dev.pghaadvisor.forecast.client.Lane;
import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.forecast.evidence.DesignRecording;
import dev.pghaadvisor.forecast.evidence.Timers;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.LabOption;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.client.Attempt;
import dev.pghaadvisor.lab.client.BackgroundLoad;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.drill.Drill;
import dev.pghaadvisor.lab.drill.DrillRun;
import dev.pghaadvisor.lab.drill.Observation;
import dev.pghaadvisor.lab.drill.Stage;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.rules.Design;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Records the same failures on both designs (see src/lab/README.md). {@code --cluster}
 * selects the sizes.
 */
@Lab
@OnTheApplication
class DesignsIT {

	/** The wizard's default timers and replication, without its add-ons. */
	private static final Map<String, String> ANSWERS = Recommendations.bare("replication=strict");

	private static final int RUNS = LabOption.RUNS.numberOr(3);

	/** Planned moves of the VIP, which must not strand a client with default settings. */
	private static final List<String> PLANNED = List.of("keepalived_restarts", "vip_host_stops");

	/** Dedicated hosts mainly change whose death takes the VIP along. */
	private static final List<Scenario> WITH_OWN_HOSTS = List.of(Scenario.LEADER_POWEROFF, Scenario.LB_POWEROFF);

	@Autowired
	private MockMvcTester application;

	static List<String> sizes() {
		return LabOption.CLUSTER.words();
	}

	@ParameterizedTest
	@MethodSource("sizes")
	void recordsWhatClientsSee(String size) throws IOException {
		Map<String, Object> layout = Map.of("size", size);
		ClusterPlan plan = Recommendations.ADVISOR.evaluate(ANSWERS, layout).plan();
		Download download = Download.of(this.application, ANSWERS, layout);
		Stopwatch stopwatch = new Stopwatch(size);
		try (Servers servers = stopwatch.part("booting", () -> Servers.boot(plan))) {
			Deployment deployment = new Deployment(servers, download, stopwatch);
			deployment.unpackAndPrepare();
			deployment.install();
			try (Stage stage = Stage.set(servers, plan, deployment.applicationPassword())) {
				stage.keepBusy(BackgroundLoad.LIGHT);
				Recording planned = new Recording(stage);
				planned.play(PLANNED.stream().map((name) -> Drill.held(name).withWaitingClient(false)).toList(),
						(played) -> {
						});
				Map<String, String> versions = stage.cluster().versions();
				Recording recording = new Recording(stage);
				recording.play(drills(plan),
						(played) -> write(new DesignRecording(size, ANSWERS, BackgroundLoad.LIGHT.words(), versions,
								LocalDate.now(ZoneOffset.UTC), Components.fingerprint(plan), Timers.of(plan),
								hosts(plan), takes(played))));
				assertThat(takes(recording)).flatMap(DesignRecording.Take::broken).isEmpty();
				assertThat(planned.runs().values().stream().flatMap(List::stream)).allSatisfy((run) -> {
					assertThat(run.broken()).isEmpty();
					assertThat(run.observation().errors(DesignRecording.WAITING)).doesNotContainKey(Attempt.PENDING);
				});
			}
		}
		stopwatch.total();
	}

	private static void write(DesignRecording recording) {
		try {
			Files.writeString(Path.of("src/main/resources/designs", recording.size() + ".json"),
					RecordingJson.of(recording));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * The cases of the comparison. The simple design never has the VIP on another host
	 * than the leader, so it loses a replica instead.
	 */
	private static List<Drill> drills(ClusterPlan plan) {
		boolean full = plan.shape().design() == Design.FULL;
		List<Drill> drills = new ArrayList<>(Stream
			.of(Scenario.LEADER_POWEROFF, Scenario.LEADER_PEERCUT, Scenario.POSTGRES_CRASH, Scenario.SWITCHOVER,
					full ? Scenario.LB_POWEROFF : Scenario.REPLICA_POWEROFF, Scenario.LEADER_FREEZE)
			.filter((scenario) -> plan.shape().entryOnDatabaseHosts() || WITH_OWN_HOSTS.contains(scenario))
			.map((scenario) -> Drill.of(scenario).times(RUNS).withWaitingClient(false))
			.toList());
		if (full && plan.shape().entryOnDatabaseHosts()) {
			Stream.of(Scenario.LEADER_POWEROFF, Scenario.LEADER_PEERCUT)
				.forEach((scenario) -> drills.add(Drill.of(scenario).times(RUNS).withWaitingClient(true)));
		}
		drills.add(Drill.held(DesignRecording.BROKEN_LINK).times(RUNS).withWaitingClient(false));
		return drills;
	}

	private static List<DesignRecording.Take> takes(Recording recording) {
		List<DesignRecording.Take> takes = new ArrayList<>();
		recording.runs().forEach((scenario, runs) -> runs.forEach((run) -> takes.add(take(scenario, run))));
		return takes;
	}

	private static Map<String, List<String>> hosts(ClusterPlan plan) {
		Map<String, List<String>> hosts = new LinkedHashMap<>();
		plan.hosts().forEach((host) -> hosts.put(host.name().value(), host.roles().stream().map(Role::id).toList()));
		return hosts;
	}

	private static DesignRecording.Take take(String scenario, DrillRun run) {
		Observation seen = run.observation();
		List<DesignRecording.Client> clients = Stream
			.of(Run.TRANSACTION, Run.POOL, DesignRecording.WAITING, DesignRecording.TUNED, Run.READER)
			.filter(seen::has)
			.map((client) -> new DesignRecording.Client(client, Lane.hundredths(run.outage(client, false)),
					Lane.hundredths(seen.longestHang(client)), seen.readOnlyErrors(client), seen.lost(client),
					seen.errors(client).containsKey(Attempt.PENDING), seen.lane(client).toString()))
			.toList();
		return new DesignRecording.Take(scenario, run.number(), run.targets().get(0),
				Lane.hundredths(seen.repaired() - seen.fault()), Lane.hundredths(seen.ended() - seen.fault()),
				seen.moments(), clients, run.broken());
	}

}
