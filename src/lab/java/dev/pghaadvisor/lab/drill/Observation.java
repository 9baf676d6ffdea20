package dev.pghaadvisor.lab.drill;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;

import dev.pghaadvisor.forecast.client.ClientState;
import dev.pghaadvisor.forecast.client.Lane;
import dev.pghaadvisor.forecast.evidence.DesignRecording;
import dev.pghaadvisor.lab.client.Applications;
import dev.pghaadvisor.lab.client.Attempt;

/**
 * The raw results of one drill run. Times are seconds since the epoch.
 *
 * @param fault the time the fault was injected
 * @param repaired the time of the last repair, or the fault time if there was no repair
 * @param ended the time the run finished
 * @param attempts all client attempts, from shortly before the fault until the end
 * @param seen the states of all hosts on a shared timeline, starting before the fault
 * @param rows the rows found after the run, each as {@code client number}
 */
public record Observation(double fault, double repaired, double ended, List<Attempt> attempts,
		Map<String, List<Watch.Seen>> seen, Set<String> rows) {

	private static final String READ_ONLY = "25006";

	/** The shortest wait that users notice, in seconds. */
	private static final double HANG = 0.5;

	private static final double STALL = 3;

	private static final double STEADY = 5;

	/**
	 * The longest outage. It ends once attempts have succeeded for {@link #STEADY}
	 * seconds without a longer gap than {@link #STALL}.
	 * @param from the time to start measuring from
	 */
	public double outage(String client, double from) {
		double[] times = DoubleStream
			.concat(of(client).stream().filter(Attempt::acknowledged).mapToDouble(Attempt::ended),
					DoubleStream.of(this.ended))
			.toArray();
		double longest = 0;
		double last = from;
		double began = from;
		double resumed = Double.NEGATIVE_INFINITY;
		for (double time : times) {
			if (time - last > STALL) {
				began = (last - resumed < STEADY) ? began : last;
				resumed = time;
			}
			longest = Math.max(longest, Math.max(time - last, resumed - began));
			last = Math.max(from, time);
		}
		return longest;
	}

	/** The duration of the slowest attempt. */
	public double longestHang(String client) {
		return of(client).stream().mapToDouble(Attempt::took).max().orElse(0);
	}

	/** Error counts by SQLSTATE. */
	public Map<String, Integer> errors(String client) {
		Map<String, Integer> errors = new TreeMap<>();
		of(client).stream()
			.filter((attempt) -> !attempt.acknowledged())
			.forEach((attempt) -> errors.merge(attempt.detail(), 1, Integer::sum));
		return errors;
	}

	public int readOnlyErrors(String client) {
		return errors(client).getOrDefault(READ_ONLY, 0);
	}

	/** The time during which attempts reached a read-only server. */
	public double readOnlySeconds(String client) {
		double seconds = 0;
		double began = Double.NaN;
		for (Attempt attempt : of(client)) {
			if (!attempt.detail().equals(READ_ONLY)) {
				began = Double.NaN;
			}
			else {
				seconds += attempt.ended() - (Double.isNaN(began) ? attempt.began() : began);
				began = attempt.ended();
			}
		}
		return seconds;
	}

	/** The number of committed rows that are missing. */
	public int lost(String client) {
		return (int) of(client).stream().filter(this::isLost).count();
	}

	private boolean isLost(Attempt attempt) {
		return attempt.acknowledged() && Applications.WRITERS.contains(attempt.client())
				&& !this.rows.contains(attempt.client() + " " + attempt.number());
	}

	/** The client's timeline. Each state lasts until the next attempt begins. */
	public Lane lane(String client) {
		List<Attempt> own = of(client);
		List<Lane.Stretch> stretches = new ArrayList<>();
		for (int at = 0; at < own.size(); at++) {
			double until = (at + 1 < own.size()) ? own.get(at + 1).began() : own.get(at).ended();
			stretches.add(new Lane.Stretch(state(own.get(at)), until - this.fault));
		}
		return Lane.of(stretches);
	}

	private ClientState state(Attempt attempt) {
		if (isLost(attempt)) {
			return ClientState.LOST;
		}
		if (attempt.took() >= HANG) {
			return ClientState.HANGS;
		}
		if (attempt.acknowledged()) {
			return ClientState.WORKS;
		}
		return attempt.detail().equals(READ_ONLY) ? ClientState.READ_ONLY : ClientState.FAILS;
	}

	/** The longest stall on the lab's physical host. */
	public double stall() {
		return longestHang(Attempt.STALL);
	}

	/**
	 * The time during which two servers were writable, from the new server's first write
	 * to the old server's last.
	 */
	public double twoWritable() {
		Map<String, Double> first = new HashMap<>();
		Map<String, Double> last = new HashMap<>();
		for (String client : Applications.WRITERS) {
			for (Attempt attempt : of(client)) {
				if (attempt.acknowledged()) {
					first.merge(attempt.detail(), attempt.ended(), Math::min);
					last.merge(attempt.detail(), attempt.began(), Math::max);
				}
			}
		}
		double longest = 0;
		for (String one : first.keySet()) {
			for (String other : first.keySet()) {
				if (first.get(one) < first.get(other)) {
					longest = Math.max(longest, Math.min(last.get(one), last.get(other)) - first.get(other));
				}
			}
		}
		return longest;
	}

	/**
	 * The number of servers that accepted writes. A restarted server counts as a new one.
	 */
	int servers() {
		return (int) Applications.WRITERS.stream()
			.flatMap((client) -> of(client).stream())
			.filter(Attempt::acknowledged)
			.map(Attempt::detail)
			.distinct()
			.count();
	}

	/**
	 * The number of hosts that held the VIP simultaneously for more than two samples.
	 */
	public int addressHolders() {
		Set<Double> moments = new TreeSet<>();
		this.seen.values().forEach((changes) -> changes.forEach((change) -> moments.add(change.at())));
		int most = 0;
		List<Double> times = new ArrayList<>(moments);
		times.add(this.ended);
		Map<Integer, Double> since = new HashMap<>();
		for (double time : times) {
			if (time > this.ended) {
				break;
			}
			int holders = (int) this.seen.values().stream().filter((changes) -> at(changes, time).address()).count();
			for (int number = 2; number <= this.seen.size(); number++) {
				if (holders < number) {
					Double began = since.remove(number);
					most = (began != null && lasts(began, time)) ? Math.max(most, number) : most;
				}
				else {
					since.putIfAbsent(number, time);
				}
			}
			most = Math.max(most, Math.min(holders, 1));
		}
		for (Map.Entry<Integer, Double> each : since.entrySet()) {
			most = lasts(each.getValue(), this.ended) ? Math.max(most, each.getKey()) : most;
		}
		return most;
	}

	private boolean lasts(double began, double ended) {
		return ended >= this.fault && ended - began > 2 * Watch.RESOLUTION;
	}

	/** The longest time that a host held the VIP without being the leader. */
	public double addressOffLeader() {
		double longest = 0;
		for (List<Watch.Seen> changes : this.seen.values()) {
			double began = Double.NaN;
			for (Watch.Seen change : changes) {
				boolean off = change.address() && !change.leads();
				if (off && Double.isNaN(began)) {
					began = change.at();
				}
				else if (!off && !Double.isNaN(began)) {
					longest = (change.at() >= this.fault) ? Math.max(longest, change.at() - Math.max(began, this.fault))
							: longest;
					began = Double.NaN;
				}
			}
			if (!Double.isNaN(began)) {
				longest = Math.max(longest, this.ended - Math.max(began, this.fault));
			}
		}
		return longest;
	}

	/** Who led and who had the VIP, from two seconds before the fault. */
	public List<DesignRecording.Moment> moments() {
		Set<Double> times = new TreeSet<>(Set.of(this.fault - 2));
		this.seen.values()
			.stream()
			.flatMap(List::stream)
			.map(Watch.Seen::at)
			.filter((time) -> time > this.fault - 2 && time <= this.ended)
			.forEach(times::add);
		List<DesignRecording.Moment> moments = new ArrayList<>();
		for (double time : times) {
			DesignRecording.Moment next = new DesignRecording.Moment(Lane.hundredths(time - this.fault),
					hosts(time, Watch.Seen::leads), hosts(time, Watch.Seen::address));
			DesignRecording.Moment last = moments.isEmpty() ? null : moments.getLast();
			if (last == null || !last.leaders().equals(next.leaders()) || !last.vip().equals(next.vip())) {
				moments.add(next);
			}
		}
		return moments;
	}

	private List<String> hosts(double time, Predicate<Watch.Seen> state) {
		return this.seen.keySet().stream().filter((host) -> state.test(at(this.seen.get(host), time))).toList();
	}

	private static Watch.Seen at(List<Watch.Seen> changes, double time) {
		Watch.Seen state = new Watch.Seen(0, false, false);
		for (Watch.Seen change : changes) {
			if (change.at() > time) {
				return state;
			}
			state = change;
		}
		return state;
	}

	private List<Attempt> of(String client) {
		return this.attempts.stream().filter((attempt) -> attempt.client().equals(client)).toList();
	}

	/** Returns whether the given client took part in the run. */
	public boolean has(String client) {
		return !of(client).isEmpty();
	}

}
