package dev.pghaadvisor.forecast.evidence;

import java.time.LocalDate;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.rules.Design;

/**
 * The measurements for one cluster, which the lab writes to
 * {@code src/main/resources/evidence}. All times are in seconds, with at most two decimal
 * places.
 *
 * @param platform the distribution
 * @param design simple or full
 * @param footprint the distribution of roles across hosts
 * @param entry the entry point
 * @param placement location of the hosts
 * @param options the non-default answers needed to reproduce the plan with the example
 * inventory
 * @param altered a description of any manual file changes. Only tests with unchanged
 * files count as proof
 * @param load what else the database was doing, or empty if only the measuring clients
 * used it
 * @param versions the Debian package version of each program that ran
 * @param recorded the date of the recording
 * @param model the {@linkplain Forecasts#MODEL version of the formulas}
 * @param bundleSha256 fingerprint of the files that affect a failover
 * @param timers the cluster's timers
 * @param drills one drill per tested scenario
 */
public record Evidence(String platform, String design, String footprint, String entry, String placement,
		Map<String, String> options, String altered, String load, Map<String, String> versions, LocalDate recorded,
		String model, String bundleSha256, Timers timers, List<Drill> drills) {

	/**
	 * @throws IllegalArgumentException if values are invalid or contradict each other
	 */
	public Evidence {
		shape(platform, design, footprint, entry, placement);
		options = Collections.unmodifiableMap(new TreeMap<>(options));
		versions = ProgramVersions.ordered(versions);
		require(!model.isBlank(), "the model version is blank");
		require(bundleSha256.matches("[0-9a-f]{64}"), "\"" + bundleSha256 + "\" is not a SHA-256 checksum");
		drills = List.copyOf(drills);
		Set<String> scenarios = new HashSet<>();
		for (Drill drill : drills) {
			require(scenarios.add(drill.scenario()), drill.scenario() + " is listed twice");
		}
		require(!drills.isEmpty(), "at least one drill is required");
		require(timers.played() == shape(platform, design, footprint, entry, placement).entry().balanced(),
				"the entry point " + entry + " and the load balancer \"" + timers.probes()
						+ "\" contradict each other");
	}

	private static Shape shape(String platform, String design, String footprint, String entry, String placement) {
		return new Shape(Named.of(Design.class, design), Named.of(Footprint.class, footprint),
				Named.of(ClientAccess.class, entry), Platform.of(platform), Named.of(Placement.class, placement));
	}

	static void require(boolean condition, String problem) {
		if (!condition) {
			throw new IllegalArgumentException(problem);
		}
	}

	/** Lists the programs with their versions. */
	public String programs() {
		return ProgramVersions.describe(this.versions);
	}

	/**
	 * Parses an evidence file.
	 * @param name the file's name, for error messages
	 * @throws IllegalArgumentException if the file is invalid. The message includes the
	 * file name
	 */
	public static Evidence read(String name, String json) {
		return EvidenceJson.read(name, json, Evidence.class);
	}

	public Shape shape() {
		return shape(this.platform, this.design, this.footprint, this.entry, this.placement);
	}

	/**
	 * Returns whether this evidence covers the given shape, regardless of the timers.
	 */
	boolean isAbout(Shape shape) {
		return asShipped() && shape().equals(shape);
	}

	boolean isUnencrypted() {
		return Transport.PLAIN.id().equals(this.options.get("encryption"));
	}

	/** Returns whether the generated files were tested without manual changes. */
	public boolean asShipped() {
		return this.altered.isEmpty();
	}

	/**
	 * Returns whether this evidence matches both the given shape and the given timers.
	 */
	public boolean isOf(Shape shape, Timers timers) {
		return isAbout(shape) && this.timers.equals(timers);
	}

	/** Returns the drill for a scenario, if there is one. */
	public Optional<DrillSummary> drill(Scenario scenario) {
		return this.drills.stream()
			.filter((drill) -> drill.scenario().equals(scenario.id()))
			.findFirst()
			.map(DrillSummary::new);
	}

	/** The outages, except those that only ended with a repair. */
	public Map<Scenario, MeasuredOutage> outages() {
		return this.drills.stream()
			.filter((drill) -> !drill.unbounded())
			.map(DrillSummary::new)
			.collect(
					Collectors.toMap(DrillSummary::scenario, (drill) -> drill.measured(RecordedLoad.parse(this.load))));
	}

	/**
	 * Several runs of one scenario.
	 *
	 * @param scenario the {@linkplain Scenario#id() id}
	 * @param forecast the forecast times
	 * @param unbounded whether a manual repair is needed, in which case times are
	 * measured from the repair
	 * @param repeatedForStalls the number of runs discarded because the lab machine
	 * stalled for over 1 s
	 * @param runs one result per run and client
	 */
	public record Drill(String scenario, Expected forecast, boolean unbounded, int repeatedForStalls, List<Run> runs) {

		/**
		 * @throws IllegalArgumentException if there are no runs or a client appears twice
		 * in the same run
		 */
		public Drill {
			Named.of(Scenario.class, scenario);
			require(repeatedForStalls >= 0, scenario + " was repeated " + repeatedForStalls + " times");
			runs = List.copyOf(runs);
			Set<String> clients = new HashSet<>();
			for (Run run : runs) {
				require(clients.add(run.run() + " " + run.client()),
						scenario + " has run " + run.run() + " of client " + run.client() + " twice");
			}
			require(runs.stream().anyMatch(Run::forecast), scenario + " has no run for client " + Run.TRANSACTION);
		}

	}

	/**
	 * The outage times that were forecast.
	 *
	 * @param best seconds in the best case
	 * @param expected seconds on average
	 * @param worst seconds in the worst case
	 */
	public record Expected(double best, double expected, double worst) {

		/**
		 * @throws IllegalArgumentException if the numbers are not in ascending order
		 */
		public Expected {
			Run.seconds("best", best);
			Run.seconds("expected", expected);
			Run.seconds("worst", worst);
			require(best <= expected && expected <= worst, best + ", " + expected + ", " + worst + " are not in order");
		}

		public static Expected of(Forecast forecast) {
			return new Expected(forecast.best(), forecast.expected(), forecast.worst());
		}

	}

}
