package dev.pghaadvisor.forecast;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.forecast.evidence.DrillSummary;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.evidence.Timers;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.forecast.survival.DataLoss;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.RuleBook;

/**
 * Checks recorded evidence against the current forecasts and guarantees.
 *
 * @param name the file name
 * @param evidence the file's contents
 * @param excused the reason for each exemption, keyed by the whole complaint without its
 * client. A key therefore names one run and one broken promise.
 */
record EvidenceJudge(String name, Evidence evidence, Map<String, String> excused) {

	/** The rules are loaded only once because loading takes longer than the checks. */
	static final RuleBook BOOK = RuleBook.bundled();

	/** Allows for the clients' 0.2 s retry interval and for clock skew between hosts. */
	private static final double RESOLUTION = 0.5;

	private static final double MEDIAN_SECONDS = 2;

	private static final double MEDIAN_PART = 0.25;

	private static final int ENOUGH_RUNS = 3;

	/** Combined write rate of the lab's clients. */
	private static final int WRITES_PER_SECOND = 24;

	/**
	 * A host can keep the VIP while it is isolated or paused. A host also keeps the VIP
	 * after Keepalived is killed. In the full design, the VIP isn't tied to the leader,
	 * so two hosts claim the VIP when VRRP adverts are lost. HAProxy forwards to the
	 * leader from either host.
	 */
	private static final Set<Scenario> UNREACHABLE_HOLDER = Set.of(Scenario.LEADER_VMPAUSE, Scenario.LEADER_PEERCUT,
			Scenario.LEADER_NETSPLIT, Scenario.SITE_CUT, Scenario.KEEPALIVED_KILL, Scenario.ETCD_LEADER_PAUSE);

	/** Returns one sentence for each mismatch. */
	List<String> complaints() {
		List<String> complaints = new ArrayList<>();
		ClusterPlan plan = plan();
		if (!this.evidence.isOf(plan.shape().withoutAddOns(), Timers.of(plan)) && this.evidence.asShipped()) {
			complaints
				.add(this.name + ": its options lead to " + plan.shape().id() + " with " + Timers.of(plan) + " today");
		}
		if (this.evidence.asShipped()) {
			this.evidence.drills().forEach((drill) -> judge(drill, plan, complaints));
		}
		Set<String> unused = new TreeSet<>(this.excused.keySet());
		unused.removeIf((excuse) -> !excuse.startsWith(this.name + " "));
		List<String> left = new ArrayList<>();
		for (String complaint : complaints) {
			String key = complaint.replaceFirst(" of client [^:]+", "");
			if (this.excused.containsKey(key) && key.matches("\\S+ \\w+, run \\d+: .*")) {
				unused.remove(key);
			}
			else {
				left.add(complaint);
			}
		}
		unused.forEach((excuse) -> left.add("No run needs this excuse: " + excuse));
		return left;
	}

	private ClusterPlan plan() {
		return Recommendations.recorded(this.evidence.options(), this.evidence.shape().nodes());
	}

	private String key(Evidence.Drill drill) {
		return this.name + " " + drill.scenario();
	}

	private void judge(Evidence.Drill drill, ClusterPlan plan, List<String> complaints) {
		List<Run> runs = drill.runs();
		if (runs.stream().map((run) -> at(drill, run)).distinct().count() < runs.size()) {
			complaints.add(key(drill) + ": two runs share a number, so one excuse would cover both");
		}
		runs.forEach((run) -> run.broken().forEach((promise) -> complaints.add(at(drill, run) + promise)));
		forecast(drill, plan, complaints);
		runs.forEach((run) -> promises(drill, run, plan, complaints));
		told(drill, runs, plan, complaints);
		losses(drill, runs, plan, complaints);
		if (this.evidence.model().equals(Forecasts.MODEL)) {
			sameForecast(drill, plan, complaints);
		}
	}

	/**
	 * Each run must be within the bounds saved with it. Earlier formulas left out the
	 * wait of quorum commit, so its median is compared with the time that reports print
	 * today. With random packet loss, the median is random too.
	 */
	private void forecast(Evidence.Drill drill, ClusterPlan plan, List<String> complaints) {
		Evidence.Expected forecast = drill.forecast();
		double least = forecast.best() - RESOLUTION;
		for (Run run : drill.runs().stream().filter(Run::writes).toList()) {
			double most = forecast.worst() + RESOLUTION + (run.forecast() ? 0 : Forecasts.POOL_BACK_OFF);
			if (run.outageSeconds() < least || run.outageSeconds() > most) {
				complaints.add(at(drill, run) + number("the outage of %.2f s is not within %.1f to %.1f s",
						run.outageSeconds(), least, most));
			}
		}
		DrillSummary summary = new DrillSummary(drill);
		double expected = this.evidence.timers().quorum() ? today(drill, plan).expected() : forecast.expected();
		double band = Math.max(MEDIAN_SECONDS, MEDIAN_PART * expected);
		if (summary.runs() >= ENOUGH_RUNS && summary.scenario() != Scenario.LEADER_LOSSY
				&& Math.abs(summary.medianOutage() - expected) > band) {
			Run middle = drill.runs()
				.stream()
				.filter(Run::forecast)
				.min(Comparator.comparingDouble((run) -> Math.abs(run.outageSeconds() - summary.medianOutage())))
				.orElseThrow();
			complaints.add(key(drill) + ", run " + middle.run()
					+ number(": the median of %.2f s is more than %.1f s from %.1f s expected", summary.medianOutage(),
							band, expected));
		}
	}

	/** Unchanged formulas must still produce the same forecast. */
	private void sameForecast(Evidence.Drill drill, ClusterPlan plan, List<String> complaints) {
		Forecast today = today(drill, plan);
		if (!Evidence.Expected.of(today).equals(drill.forecast()) || today.unbounded() != drill.unbounded()) {
			complaints.add("%s: recorded with %s, unbounded %s, but formulas %s say %s, unbounded %s".formatted(
					key(drill), drill.forecast(), drill.unbounded(), Forecasts.MODEL, Evidence.Expected.of(today),
					today.unbounded()));
		}
	}

	/** Every error that applications can receive must be documented. */
	private void told(Evidence.Drill drill, List<Run> runs, ClusterPlan plan, List<String> complaints) {
		if (runs.stream().anyMatch((run) -> run.writes() && run.readOnlyErrors() > 0)
				&& !today(drill, plan).clientSees().english().contains("25006")
				&& Named.of(Scenario.class, drill.scenario()) != Scenario.SWITCHOVER) {
			complaints.add(key(drill) + ": writes met a server that only reads, and nobody tells applications");
		}
	}

	private Forecast today(Evidence.Drill drill, ClusterPlan plan) {
		return Forecasts.of(plan)
			.stream()
			.filter((forecast) -> forecast.scenario().id().equals(drill.scenario()))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException(key(drill) + " is not forecast for this design"));
	}

	private void promises(Evidence.Drill drill, Run run, ClusterPlan plan, List<String> complaints) {
		Scenario scenario = Named.of(Scenario.class, drill.scenario());
		if (run.twoWritableLeadersSeconds() > 0
				&& !(scenario == Scenario.LEADER_VMPAUSE && plan.shape().design() == Design.SIMPLE)) {
			complaints.add(at(drill, run) + "two leaders took writes for " + run.twoWritableLeadersSeconds() + " s");
		}
		if (scenario == Scenario.SWITCHOVER && run.readOnlyErrors() > 0) {
			complaints.add(at(drill, run) + run.readOnlyErrors() + " writes met a read-only server");
		}
		boolean lossy = scenario == Scenario.LEADER_LOSSY && plan.shape().design() == Design.FULL;
		if (run.vipHoldersAtOnce() > 1 && !lossy && !UNREACHABLE_HOLDER.contains(scenario)) {
			complaints.add(at(drill, run) + run.vipHoldersAtOnce() + " hosts had the address at once");
		}
	}

	/** Checks the lost writes in each run, summed over all clients. */
	private void losses(Evidence.Drill drill, List<Run> runs, ClusterPlan plan, List<String> complaints) {
		double most = plan.synchronous().on() ? 0 : DataLoss.of(plan).seconds() * WRITES_PER_SECOND;
		runs.stream()
			.collect(Collectors.groupingBy(Run::run, TreeMap::new, Collectors.summingInt(Run::lostWrites)))
			.forEach((run, lost) -> {
				if (lost > most) {
					complaints.add(key(drill) + ", run " + run + ": " + lost
							+ " acknowledged writes were lost, at most " + (long) most + " may be");
				}
			});
	}

	private String at(Evidence.Drill drill, Run run) {
		return key(drill) + ", run " + run.run() + " of client " + run.client() + ": ";
	}

	private static String number(String format, Object... values) {
		return String.format(Locale.ROOT, format, values);
	}

	/**
	 * Returns the shapes that the evidence covers, such as {@code debian-13-simple-3}.
	 */
	static Set<String> shapes(Measurements measurements) {
		return measurements.files()
			.values()
			.stream()
			.map((evidence) -> evidence.shape().id())
			.collect(Collectors.toCollection(TreeSet::new));
	}

}
