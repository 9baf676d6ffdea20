package dev.pghaadvisor.forecast.evidence;

import java.time.LocalDate;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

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
 * Measurements of one cluster, as the lab writes them to {@code docs/evidence}. All times
 * are seconds with at most two decimals.
 *
 * @param platform the distribution
 * @param design simple or full
 * @param footprint how the roles were spread
 * @param entry the entry point
 * @param placement location of the hosts
 * @param options non-default answers, which reproduce the plan with the example inventory
 * @param altered manual file changes. Only unchanged files count as proof
 * @param versions Debian's package version of each program that ran
 * @param recorded the day
 * @param model the {@linkplain Forecasts#MODEL version of the formulas}
 * @param bundleSha256 checksum of the files installed on hosts
 * @param timers the cluster's timers
 * @param drills one per tested scenario
 */
public record Evidence(String platform, String design, String footprint, String entry, String placement,
		Map<String, String> options, String altered, Map<String, String> versions, LocalDate recorded, String model,
		String bundleSha256, Timers timers, List<Drill> drills) {

	/** Programs with a version, in display order. */
	private static final List<String> PROGRAMS = List.of("postgresql", "patroni", "etcd", "haproxy", "keepalived");

	private static final Map<String, String> TITLES = Map.of("postgresql", "PostgreSQL", "patroni", "Patroni", "etcd",
			"etcd", "haproxy", "HAProxy", "keepalived", "Keepalived");

	/**
	 * @throws IllegalArgumentException if values are invalid or contradict each other
	 */
	public Evidence {
		shape(platform, design, footprint, entry, placement);
		options = Collections.unmodifiableMap(new TreeMap<>(options));
		versions = ordered(versions);
		require(!model.isBlank(), "the model has no name");
		require(bundleSha256.matches("[0-9a-f]{64}"), "\"" + bundleSha256 + "\" is not a SHA-256");
		drills = List.copyOf(drills);
		Set<String> scenarios = new HashSet<>();
		for (Drill drill : drills) {
			require(scenarios.add(drill.scenario()), drill.scenario() + " is there twice");
		}
		require(!drills.isEmpty(), "there is no drill");
		require(timers.played() == shape(platform, design, footprint, entry, placement).entry().balanced(),
				"the entry " + entry + " and the balancer \"" + timers.probes() + "\" contradict each other");
	}

	private static Shape shape(String platform, String design, String footprint, String entry, String placement) {
		return new Shape(Named.of(Design.class, design), Named.of(Footprint.class, footprint),
				Named.of(ClientAccess.class, entry), Platform.of(platform), Named.of(Placement.class, placement));
	}

	private static Map<String, String> ordered(Map<String, String> versions) {
		Map<String, String> ordered = new LinkedHashMap<>();
		for (String program : PROGRAMS) {
			String version = versions.get(program);
			if (version != null) {
				require(!version.isBlank(), program + " has an empty version");
				ordered.put(program, version);
			}
		}
		require(ordered.size() == versions.size(),
				"there are versions of " + versions.keySet() + ", not only of " + PROGRAMS);
		require(ordered.keySet().containsAll(PROGRAMS.subList(0, 3)), "a version is missing: " + ordered.keySet());
		return Collections.unmodifiableMap(ordered);
	}

	private static void require(boolean condition, String problem) {
		if (!condition) {
			throw new IllegalArgumentException(problem);
		}
	}

	private static void seconds(String name, double value) {
		require(value >= 0 && value == hundredths(value),
				name + " " + value + " is not a number of seconds with at most two decimals");
	}

	/** Lists the programs with their versions. */
	public String programs() {
		return this.versions.entrySet()
			.stream()
			.map((version) -> TITLES.get(version.getKey()) + " " + version.getValue())
			.collect(Collectors.joining(", "));
	}

	/** Rounds a time to two decimals, as evidence files require. */
	public static double hundredths(double seconds) {
		return Math.rint(seconds * 100) / 100;
	}

	/**
	 * Reads a file.
	 * @param name the file's name, for error messages
	 * @throws IllegalArgumentException naming the file, if it is invalid
	 */
	public static Evidence read(String name, String json) {
		return EvidenceJson.read(name, json);
	}

	/** Writes the file reproducibly. */
	public String toJson() {
		return EvidenceJson.write(this);
	}

	public Shape shape() {
		return shape(this.platform, this.design, this.footprint, this.entry, this.placement);
	}

	/** Whether this shape was tested, with any timers. */
	boolean isAbout(Shape shape) {
		return asShipped() && shape().equals(shape);
	}

	/** Suffix for a cluster without TLS, or else empty. */
	String transport() {
		return Transport.PLAIN.id().equals(this.options.get("encryption")) ? ", without TLS" : "";
	}

	/** Whether nothing was changed by hand. */
	public boolean asShipped() {
		return this.altered.isEmpty();
	}

	/** Whether this shape was tested with exactly these timers. */
	public boolean isOf(Shape shape, Timers timers) {
		return isAbout(shape) && this.timers.equals(timers);
	}

	/** The drill of a scenario, if there is one. */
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
	 * @param unbounded whether times count from a required manual repair
	 * @param repeatedForStalls runs discarded because the lab machine stalled for over 1
	 * s
	 * @param runs one for each run and client
	 */
	public record Drill(String scenario, Expected forecast, boolean unbounded, int repeatedForStalls, List<Run> runs) {

		/**
		 * @throws IllegalArgumentException if nothing ran or a client ran twice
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
			require(runs.stream().anyMatch(Run::forecast), scenario + " has no run of client " + Run.TRANSACTION);
		}

	}

	/**
	 * A forecast's numbers.
	 *
	 * @param best seconds in the best case
	 * @param expected seconds on average
	 * @param worst seconds at most
	 */
	public record Expected(double best, double expected, double worst) {

		/**
		 * @throws IllegalArgumentException if the numbers are not in order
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
	 * Observations of one client in one run.
	 *
	 * @param run the number of the run, from 1
	 * @param client {@link #POOL}, {@link #TRANSACTION} or {@link #READER}
	 * @param phaseSeconds time from Patroni's last loop to the fault
	 * @param outageSeconds the longest gap between two successes
	 * @param readOnlyErrors how often a server refused to write
	 * @param readOnlySeconds how long the read-only errors lasted
	 * @param longestHangSeconds the longest wait for any answer
	 * @param lostWrites committed, but missing afterwards
	 * @param vipHoldersAtOnce most hosts that held the virtual IP at once
	 * @param twoWritableLeadersSeconds how long two servers accepted writes
	 * @param rejoinedSeconds from the repair until every member was back
	 * @param errors count by SQLSTATE, with {@code none} for errors without one
	 * @param stallSeconds the longest stall of the lab machine
	 * @param broken failed checks, one sentence each
	 * @param saw its {@link Lane}, from 2 s before the fault, or empty in older
	 * recordings
	 */
	public record Run(int run, String client, double phaseSeconds, double outageSeconds, int readOnlyErrors,
			double readOnlySeconds, double longestHangSeconds, int lostWrites, int vipHoldersAtOnce,
			double twoWritableLeadersSeconds, double rejoinedSeconds, Map<String, Integer> errors, double stallSeconds,
			List<String> broken, String saw) {

		/** A pool of connections. */
		public static final String POOL = "pool";

		/** A connection for each transaction. */
		public static final String TRANSACTION = "transaction";

		/** Reads through the read endpoint. */
		public static final String READER = "reader";

		/**
		 * @throws IllegalArgumentException if a number is invalid or the client unknown
		 */
		public Run {
			require(run >= 1, "runs are counted from 1, not " + run);
			require(Set.of(POOL, TRANSACTION, READER).contains(client), "\"" + client + "\" is not a client");
			seconds("phaseSeconds", phaseSeconds);
			seconds("outageSeconds", outageSeconds);
			seconds("readOnlySeconds", readOnlySeconds);
			seconds("longestHangSeconds", longestHangSeconds);
			seconds("twoWritableLeadersSeconds", twoWritableLeadersSeconds);
			seconds("rejoinedSeconds", rejoinedSeconds);
			seconds("stallSeconds", stallSeconds);
			require(readOnlyErrors >= 0, "readOnlyErrors " + readOnlyErrors + " is not a count");
			require(lostWrites >= 0, "lostWrites " + lostWrites + " is not a count");
			require(lostWrites == 0 || !client.equals(READER), "a reader loses no writes");
			require(vipHoldersAtOnce >= 0, "vipHoldersAtOnce " + vipHoldersAtOnce + " is not a count");
			errors = Collections.unmodifiableMap(new TreeMap<>(errors));
			errors.forEach((state, count) -> {
				require(state.matches("[0-9A-Z]{5}|none"), "\"" + state + "\" is not an SQLSTATE or none");
				require(count > 0, state + " came " + count + " times");
			});
			broken = List.copyOf(broken);
			require(broken.stream().noneMatch(String::isBlank), "a sentence of what broke is empty");
			Lane.parse(saw);
		}

		/**
		 * Whether forecasts apply to this client, which connects once per transaction. A
		 * pool adds its own waits (see {@link Forecasts#POOL_BACK_OFF}).
		 */
		public boolean forecast() {
			return this.client.equals(TRANSACTION);
		}

		/** Whether this client writes. */
		public boolean writes() {
			return !this.client.equals(READER);
		}

	}

}
