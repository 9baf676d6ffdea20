package dev.pghaadvisor.lab.drill;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.survival.DataLoss;
import dev.pghaadvisor.lab.client.Applications;
import dev.pghaadvisor.lab.client.Attempt;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.rules.Design;

/**
 * One run of a drill.
 *
 * @param number the run number, starting at 1
 * @param targets the hosts of the first step
 * @param phase seconds between an iteration of Patroni's loop and the fault
 * @param rejoined seconds from the repair until all replicas are replicating from the
 * leader again
 * @param observation the data collected during the run
 * @param broken the violated guarantees, one sentence each
 */
public record DrillRun(int number, List<String> targets, double phase, double rejoined, Observation observation,
		List<String> broken) {

	/**
	 * Runs the drill. Each run injects the fault at a different point in Patroni's loop.
	 * All recordings use the same points.
	 */
	public static DrillRun of(Stage stage, Drill drill, int number) {
		List<String> broken = new ArrayList<>();
		stage.cluster().mustBecome(stage::ready, 180, "the cluster is healthy before the drill");
		for (Step step : drill.prepare()) {
			take(step, stage, stage.cast(), broken);
		}
		stage.cluster().mustBecome(stage::ready, 180, "the cluster is healthy before the drill");
		Stage.pause(4);
		Map<Target, List<String>> cast = stage.cast();
		double phase = phase(drill, number, stage.plan().patroni().loopWait());
		waitForPhase(stage, cast.get(Target.LEADER).get(0), phase);
		double fault = now();
		double repaired = fault;
		for (int at = 0; at < drill.steps().size(); at++) {
			Step step = drill.steps().get(at);
			if (at > 0 && step instanceof Step.Act) {
				repaired = now();
			}
			take(step, stage, cast, broken);
		}
		double rejoined = now() - repaired;
		List<Attempt> waited = stage.clients().waited(fault - 2, now());
		stage.clients().dismiss();
		Stage.pause(2);
		List<Attempt> attempts = stage.applications().since(fault - 2);
		long from = attempts.stream()
			.filter((attempt) -> Applications.WRITERS.contains(attempt.client()))
			.mapToLong(Attempt::number)
			.min()
			.orElseThrow();
		double ended = attempts.getLast().ended();
		Observation observation = new Observation(fault, repaired, ended,
				Stream.concat(attempts.stream(), waited.stream()).toList(), stage.cluster().seen(),
				stage.cluster().rows(from));
		List<String> targets = (drill.steps().get(0) instanceof Step.Act first)
				? cast.getOrDefault(first.target(), List.of()) : List.of();
		DrillRun run = new DrillRun(number, targets, phase, rejoined, observation, broken);
		broken.addAll(run.brokenPromises(drill.promises(), stage.plan()));
		return run;
	}

	private static void take(Step step, Stage stage, Map<Target, List<String>> cast, List<String> broken) {
		if (step instanceof Step.Act act) {
			stage.faults().act(act.action(), switch (act.target()) {
				case CURRENT_LEADER -> List.of(stage.cluster().leader());
				case CURRENT_ETCD_LEADER -> stage.next(Target.NEXT_ETCD_LEADER);
				default -> cast.computeIfAbsent(act.target(), stage::next);
			});
		}
		else if (step instanceof Step.Hold hold) {
			Stage.pause(hold.seconds());
		}
		else if (step instanceof Step.Await await) {
			boolean became = switch (await.condition()) {
				case WRITES -> {
					Stage.pause(2);
					yield stage.cluster().becomes(stage.applications()::write, await.within());
				}
				case HEALTHY -> stage.cluster().becomes(stage.cluster()::healthy, await.within());
				case SERVED -> stage.cluster().becomes(stage.clients()::served, await.within());
				case GIVEN_UP -> stage.cluster().becomes(stage.clients()::givenUp, await.within());
			};
			if (!became) {
				String sentence = switch (await.condition()) {
					case WRITES -> "Writes did not come back within %d s.";
					case HEALTHY -> "The cluster was not healthy again within %d s.";
					case SERVED -> "A client that read slowly did not get everything within %d s.";
					case GIVEN_UP -> "A client that was gone still had its session after %d s.";
				};
				broken.add(sentence.formatted(await.within()));
			}
		}
	}

	/**
	 * Divides Patroni's loop into one interval per run and picks a random point in this
	 * run's interval.
	 */
	static double phase(Drill drill, int number, int loopWait) {
		double chance = new Random(drill.name().hashCode() * 31L + number).nextDouble();
		return ((number - 1) % drill.runs() + chance) / drill.runs() * loopWait;
	}

	private static void waitForPhase(Stage stage, String leader, double phase) {
		int loop = stage.plan().patroni().loopWait();
		double next = stage.cluster().lastLoop(leader) + phase;
		while (next < now()) {
			next += loop;
		}
		Stage.pause(next - now());
	}

	List<String> brokenPromises(Set<Promise> promises, ClusterPlan plan) {
		List<String> sentences = new ArrayList<>();
		for (Promise promise : promises) {
			String sentence = switch (promise) {
				case NO_LOSS -> loss(plan);
				case ONE_WRITABLE ->
					(this.observation.twoWritable() > 0) ? "Two servers accepted writes in turn for %s s."
						.formatted(seconds(this.observation.twoWritable())) : "";
				case ADDRESS_ON_LEADER -> address(plan);
				case SAME_LEADER ->
					(this.observation.servers() > 1) ? "Another server took over, or the same one restarted." : "";
				case NO_READ_ONLY_ERRORS -> readOnly();
			};
			if (!sentence.isEmpty()) {
				sentences.add(sentence);
			}
		}
		return sentences;
	}

	private String loss(ClusterPlan plan) {
		int lost = Applications.WRITERS.stream().mapToInt(this.observation::lost).sum();
		return (lost > DataLoss.of(plan).seconds() * Applications.WRITES_PER_SECOND)
				? "%d committed transactions were lost.".formatted(lost) : "";
	}

	private String address(ClusterPlan plan) {
		double off = this.observation.addressOffLeader();
		return (plan.shape().design() == Design.SIMPLE && off > plan.keepalived().slowestFall())
				? "The virtual IP was on a host that wasn't the leader for %s s.".formatted(seconds(off)) : "";
	}

	private String readOnly() {
		int errors = Applications.WRITERS.stream().mapToInt(this.observation::readOnlyErrors).sum();
		return (errors > 0) ? "%d writes reached a read-only server (25006).".formatted(errors) : "";
	}

	/**
	 * The longest gap that a client saw, measured from the manual repair if there was
	 * one.
	 */
	public double outage(String client, boolean untilRepaired) {
		return this.observation.outage(client,
				untilRepaired ? this.observation.repaired() : this.observation.fault() - 2);
	}

	private static String seconds(double value) {
		return String.format(Locale.ROOT, "%.1f", value);
	}

	private static double now() {
		return System.currentTimeMillis() / 1000.0;
	}

}
