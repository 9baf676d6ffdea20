package dev.pghaadvisor.forecast.evidence;

import java.time.LocalDate;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

import dev.pghaadvisor.forecast.Forecast;
import dev.pghaadvisor.forecast.Forecasts;
import dev.pghaadvisor.forecast.Lane;
import dev.pghaadvisor.forecast.Scenario;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.rules.Design;

/**
 * The measurements for one cluster, which the lab writes to {@code docs/evidence}. All
 * times are in seconds, with at most two decimal places.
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
 * @param versions the Debian package version of each program that ran
 * @param recorded the date of the recording
 * @param model the {@linkplain Forecasts#MODEL version of the formulas}
 * @param bundleSha256 checksum of the files installed on the hosts
 * @param timers the cluster's timers
 * @param drills one drill per tested scenario
 */
public record Evidence(String platform, String design, String footprint, String entry, String placement,
		Map<String, String> options, String altered, Map<String, String> versions, LocalDate recorded, String model,
		String bundleSha256, Timers timers, List<Drill> drills) {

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

	private static void seconds(String name, double value) {
		require(value >= 0 && value == hundredths(value),
				name + " " + value + " must be a number of seconds with at most two decimal places");
	}

	/** Lists the programs with their versions. */
	public String programs() {
		return ProgramVersions.describe(this.versions);
	}

	/** Rounds a time to two decimal places, as evidence files require. */
	public static double hundredths(double seconds) {
		return Math.rint(seconds * 100) / 100;
	}

	/**
	 * Parses an evidence file.
	 * @param name the file's name, for error messages
	 * @throws IllegalArgumentException if the file is invalid. The message includes the
	 * file name
	 */
	public static Evidence read(String name, String json) {
		return EvidenceJson.read(name, json);
	}

	/** Serialises the evidence as JSON. The output is deterministic. */
	public String toJson() {
		return EvidenceJson.write(this);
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

	/**
	 * Returns the title suffix for a cluster without TLS, or an empty string if the
	 * cluster uses TLS.
	 */
	String transport() {
		return Transport.PLAIN.id().equals(this.options.get("encryption")) ? ", without TLS" : "";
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
			seconds("best", best);
			seconds("expected", expected);
			seconds("worst", worst);
			require(best <= expected && expected <= worst, best + ", " + expected + ", " + worst + " are not in order");
		}

		public static Expected of(Forecast forecast) {
			return new Expected(forecast.best(), forecast.expected(), forecast.worst());
		}

	}

	/**
	 * The results for one client in one run.
	 *
	 * @param run the run number, starting at 1
	 * @param client {@link #POOL}, {@link #TRANSACTION} or {@link #READER}
	 * @param phaseSeconds time from Patroni's last loop to the fault
	 * @param outageSeconds the longest gap between two successful requests
	 * @param readOnlyErrors the number of writes rejected by a read-only server
	 * @param readOnlySeconds the duration of the read-only errors
	 * @param longestHangSeconds the longest wait for a response
	 * @param lostWrites the number of committed transactions that were lost
	 * @param vipHoldersAtOnce the highest number of hosts that had the virtual IP
	 * simultaneously
	 * @param twoWritableLeadersSeconds the time during which two servers accepted writes
	 * @param rejoinedSeconds the time from the repair until every member had rejoined
	 * @param errors error counts by SQLSTATE, with {@code none} for errors that have no
	 * SQLSTATE
	 * @param stallSeconds the longest stall on the lab machine
	 * @param broken failed checks, one sentence each
	 * @param saw the client's {@link Lane}, starting 2 s before the fault, or empty in
	 * older recordings
	 */
	public record Run(int run, String client, double phaseSeconds, double outageSeconds, int readOnlyErrors,
			double readOnlySeconds, double longestHangSeconds, int lostWrites, int vipHoldersAtOnce,
			double twoWritableLeadersSeconds, double rejoinedSeconds, Map<String, Integer> errors, double stallSeconds,
			List<String> broken, String saw) {

		/** A client that uses a connection pool. */
		public static final String POOL = "pool";

		/** A client that opens a new connection for each transaction. */
		public static final String TRANSACTION = "transaction";

		/** A client that reads through the read endpoint. */
		public static final String READER = "reader";

		/**
		 * @throws IllegalArgumentException if a number is invalid or the client is
		 * unknown
		 */
		public Run {
			require(run >= 1, "run numbers start at 1, not " + run);
			require(Set.of(POOL, TRANSACTION, READER).contains(client), "\"" + client + "\" is not a known client");
			seconds("phaseSeconds", phaseSeconds);
			seconds("outageSeconds", outageSeconds);
			seconds("readOnlySeconds", readOnlySeconds);
			seconds("longestHangSeconds", longestHangSeconds);
			seconds("twoWritableLeadersSeconds", twoWritableLeadersSeconds);
			seconds("rejoinedSeconds", rejoinedSeconds);
			seconds("stallSeconds", stallSeconds);
			require(readOnlyErrors >= 0, "readOnlyErrors " + readOnlyErrors + " must not be negative");
			require(lostWrites >= 0, "lostWrites " + lostWrites + " must not be negative");
			require(lostWrites == 0 || !client.equals(READER), "a reader cannot lose writes");
			require(vipHoldersAtOnce >= 0, "vipHoldersAtOnce " + vipHoldersAtOnce + " must not be negative");
			errors = Collections.unmodifiableMap(new TreeMap<>(errors));
			errors.forEach((state, count) -> {
				require(state.matches("[0-9A-Z]{5}|none"), "\"" + state + "\" must be an SQLSTATE or none");
				require(count > 0, state + " cannot occur " + count + " times");
			});
			broken = List.copyOf(broken);
			require(broken.stream().noneMatch(String::isBlank), "a failed check has an empty description");
			Lane.parse(saw);
		}

		/**
		 * Returns whether this is the per-transaction client, which forecasts are based
		 * on. A pool adds its own delays (see {@link Forecasts#POOL_BACK_OFF}).
		 */
		public boolean forecast() {
			return this.client.equals(TRANSACTION);
		}

		/** Returns whether this client writes. */
		public boolean writes() {
			return !this.client.equals(READER);
		}

	}

}
