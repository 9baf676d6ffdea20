package dev.pghaadvisor.lab.record;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.RecordingJson;
import dev.pghaadvisor.forecast.client.Lane;
import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.Timers;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.lab.client.BackgroundLoad;
import dev.pghaadvisor.lab.drill.Drill;
import dev.pghaadvisor.lab.drill.DrillRun;
import dev.pghaadvisor.lab.drill.Observation;
import dev.pghaadvisor.plan.ClusterPlan;
import org.jspecify.annotations.Nullable;

/**
 * Writes a recording to a file in {@code src/main/resources/evidence}.
 *
 * @param file the output file
 * @param plan the deployed plan
 * @param options the non-default answers
 * @param altered a description of any manual changes to the files
 * @param fingerprint the fingerprint of the installed files
 * @param versions the software versions
 */
record EvidenceFile(Path file, ClusterPlan plan, Map<String, String> options, String altered, String fingerprint,
		Map<String, String> versions) {

	/**
	 * The drills that the file already has for the same bundle, by scenario. A recording
	 * of other files, formulas or versions is replaced.
	 */
	Map<String, Evidence.Drill> known() {
		Map<String, Evidence.Drill> known = new LinkedHashMap<>();
		before().filter(this::isLike)
			.ifPresent((before) -> before.drills().forEach((drill) -> known.put(drill.scenario(), drill)));
		return known;
	}

	static Map<String, Integer> runs(Map<String, Evidence.Drill> known) {
		return known.values()
			.stream()
			.collect(Collectors.toMap(Evidence.Drill::scenario,
					(drill) -> drill.runs().stream().mapToInt(Run::run).max().orElse(0)));
	}

	/**
	 * Adds the runs so far to the known ones, so that recording again can't hide a failed
	 * run.
	 */
	void write(Map<String, Evidence.Drill> known, Recording recording) {
		try {
			Evidence evidence = evidence(known, recording);
			Files.createDirectories(this.file.getParent());
			Path draft = this.file.resolveSibling(this.file.getFileName() + ".draft");
			Files.writeString(draft, RecordingJson.of(evidence));
			Files.move(draft, this.file, StandardCopyOption.ATOMIC_MOVE);
			EvidenceFolder.removeReplacedBy(this.file);

		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot write " + this.file, ex);
		}
	}

	private Optional<Evidence> before() {
		try {
			return Files.exists(this.file)
					? Optional.of(Evidence.read(this.file.getFileName().toString(), Files.readString(this.file)))
					: Optional.empty();
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot read " + this.file, ex);
		}
	}

	private boolean isLike(Evidence before) {
		return before.bundleSha256().equals(this.fingerprint) && before.model().equals(Forecasts.MODEL)
				&& before.versions().equals(this.versions) && before.load().equals(BackgroundLoad.LIGHT.words());
	}

	private Evidence evidence(Map<String, Evidence.Drill> known, Recording recording) {
		List<Evidence.Drill> drills = new ArrayList<>();
		for (Forecast forecast : Forecasts.of(this.plan)) {
			List<DrillRun> runs = recording.runs().get(forecast.scenario().id());
			Evidence.Drill before = known.get(forecast.scenario().id());
			if (runs != null) {
				drills.add(drill(forecast, recording.repeated(forecast.scenario()), runs, before));
			}
			else if (before != null) {
				drills.add(before);
			}
		}
		return new Evidence(this.plan.shape().platform().id(), this.plan.shape().design().id(),
				this.plan.shape().size(), this.plan.shape().entry().id(), this.plan.shape().placement().id(),
				this.options, this.altered, BackgroundLoad.LIGHT.words(), this.versions, LocalDate.now(ZoneOffset.UTC),
				Forecasts.MODEL, this.fingerprint, Timers.of(this.plan), drills);
	}

	private static Evidence.Drill drill(Forecast forecast, int repeated, List<DrillRun> runs,
			Evidence.@Nullable Drill before) {
		List<Run> rows = new ArrayList<>();
		int thrownAway = repeated;
		if (before != null) {
			rows.addAll(before.runs());
			thrownAway += before.repeatedForStalls();
		}
		runs.stream().flatMap((run) -> rows(forecast, run)).forEach(rows::add);
		return new Evidence.Drill(forecast.scenario().id(), Evidence.Expected.of(forecast), forecast.unbounded(),
				thrownAway, rows);
	}

	private static Stream<Run> rows(Forecast forecast, DrillRun run) {
		return Stream.of(Run.POOL, Run.TRANSACTION, Run.READER)
			.filter(run.observation()::has)
			.map((client) -> row(forecast, run, client));
	}

	private static Run row(Forecast forecast, DrillRun run, String client) {
		Observation seen = run.observation();
		return new Run(run.number(), client, Lane.hundredths(run.phase()),
				Lane.hundredths(run.outage(client, forecast.unbounded())), seen.readOnlyErrors(client),
				Lane.hundredths(seen.readOnlySeconds(client)), Lane.hundredths(seen.longestHang(client)),
				seen.lost(client), seen.addressHolders(), Lane.hundredths(seen.twoWritable()),
				Lane.hundredths(run.rejoined()), seen.errors(client), Lane.hundredths(seen.stall()), run.broken(),
				seen.lane(client).toString());
	}

}
