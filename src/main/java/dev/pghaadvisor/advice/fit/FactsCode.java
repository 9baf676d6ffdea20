package dev.pghaadvisor.advice.fit;

import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.outage.ClusterFacts;
import dev.pghaadvisor.forecast.requirement.ExistingCluster;
import dev.pghaadvisor.forecast.requirement.ExistingCluster.Trait;
import dev.pghaadvisor.plan.inventory.Probes;
import dev.pghaadvisor.plan.settings.HaproxyTimers;
import dev.pghaadvisor.plan.settings.KeepalivedTimers;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Topology;
import org.jspecify.annotations.Nullable;

/**
 * Writes a reviewed cluster into a link, because the server keeps nothing. The code holds
 * roles, timers and switches, but no name or address.
 */
public final class FactsCode {

	public static final String PARAMETER = "reviewed";

	/** One digit with the roles of each host, and then the numbers. */
	private static final Pattern CODE = Pattern.compile("[1-7]{2,48}(?:-\\d{1,7}){19}(?:(?:-\\d{1,7}){6})?");

	private static final long LARGEST = 9_999_999;

	private FactsCode() {
	}

	public static String write(@Nullable ExistingCluster cluster) {
		if (cluster == null) {
			return "unknown";
		}
		ClusterFacts facts = cluster.facts();
		Shape shape = facts.shape();
		PatroniTimers patroni = facts.patroni();
		KeepalivedTimers vip = facts.keepalived();
		HaproxyTimers proxy = facts.haproxy();
		LongStream numbers = LongStream.of(bits(List.of(Trait.values()), cluster.traits()), cluster.maximumLag() >> 10,
				bit(shape.entry() == ClientAccess.KEEPALIVED), bit(shape.platform().equals(Platform.DEBIAN_12)),
				bit(shape.addOns().reporting()), facts.synchronous().nodeCount(), bit(facts.synchronous().strict()),
				bit(facts.synchronous().quorum()), facts.replicationTimeout(), patroni.ttl(), patroni.loopWait(),
				patroni.retryTimeout(), patroni.primaryStartTimeout(), bit(facts.failsafe()),
				Math.round(100 * vip.advertInterval()), vip.interval(), vip.timeout(), vip.fall(), vip.rise());
		LongStream checks = (proxy != null) ? LongStream.of(proxy.interMs(), proxy.fastInterMs(), proxy.downInterMs(),
				proxy.fall(), proxy.rise(), proxy.checkTimeoutMs()) : LongStream.empty();
		return shape.nodes()
			.roles()
			.stream()
			.map((roles) -> String.valueOf(bits(Topology.ASSIGNED, roles)))
			.collect(Collectors.joining())
				+ LongStream.concat(numbers, checks)
					.mapToObj((number) -> "-" + Math.clamp(number, 0, LARGEST))
					.collect(Collectors.joining());
	}

	/** Returns empty for a damaged code. */
	public static Optional<ExistingCluster> read(String code) {
		try {
			return CODE.matcher(code).matches() ? Optional.of(cluster(code.split("-"))) : Optional.empty();
		}
		catch (IllegalArgumentException ex) {
			return Optional.empty();
		}
	}

	private static ExistingCluster cluster(String[] parts) {
		PrimitiveIterator.OfInt in = Stream.of(parts).skip(1).mapToInt(Integer::parseInt).iterator();
		Set<Trait> traits = chosen(List.of(Trait.values()), in.next());
		long lag = (long) in.nextInt() << 10;
		Shape shape = shape(
				new Topology(parts[0].chars().mapToObj((digit) -> chosen(Topology.ASSIGNED, digit - '0')).toList()),
				in.next() > 0, in.next() > 0, in.next() > 0);
		int standbys = in.next();
		Synchronous mode = new Synchronous(standbys > 0, standbys, in.next() > 0, in.next() > 0);
		int timeout = in.next();
		return new ExistingCluster(new ClusterFacts(shape,
				new PatroniTimers(in.next(), in.next(), in.next(), in.next()), mode, in.next() > 0,
				new KeepalivedTimers(in.next() / 100.0, in.next(), in.next(), in.next(), in.next()), in.hasNext()
						? new HaproxyTimers(in.next(), in.next(), in.next(), in.next(), in.next(), in.next()) : null,
				Probes.USUAL, timeout), lag, traits);
	}

	/** The platform only stands for etcd's API, whose keys expire differently. */
	public static Shape shape(Topology nodes, boolean vip, boolean etcdV2, boolean reporting) {
		return new Shape(nodes, vip ? ClientAccess.KEEPALIVED : ClientAccess.MULTI_HOST,
				etcdV2 ? Platform.DEBIAN_12 : Platform.DEBIAN_13, Placement.TOGETHER,
				new AddOns(AddOns.Pooler.NONE, AddOns.Backups.NONE, false, reporting));
	}

	private static int bit(boolean on) {
		return on ? 1 : 0;
	}

	private static <T> int bits(List<T> all, Set<T> chosen) {
		return all.stream().filter(chosen::contains).mapToInt((one) -> 1 << all.indexOf(one)).sum();
	}

	private static <T> Set<T> chosen(List<T> all, int bits) {
		return all.stream().filter((one) -> (bits >> all.indexOf(one) & 1) > 0).collect(Collectors.toSet());
	}

}
