package dev.pghaadvisor.review;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import dev.pghaadvisor.advice.fit.FactsCode;
import dev.pghaadvisor.forecast.outage.ClusterFacts;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.inventory.Probes;
import dev.pghaadvisor.plan.settings.HaproxyTimers;
import dev.pghaadvisor.plan.settings.KeepalivedTimers;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.review.config.ConfigTopic;
import dev.pghaadvisor.review.config.Directive;
import dev.pghaadvisor.review.config.Proxy;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.Shared;
import dev.pghaadvisor.review.config.VrrpInstance;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.rules.Design;
import org.jspecify.annotations.Nullable;

/**
 * What the files predict if the leader's host fails.
 *
 * @param facts the forecast's inputs, or null if one of them is unknown
 * @param basis each input with its origin
 */
public record Prediction(@Nullable ClusterFacts facts, long maximumLag, List<Basis> basis) {

	/** PostgreSQL's default wal_sender_timeout, in seconds. */
	private static final int REPLICATION_TIMEOUT = 60;

	static Prediction of(Setup setup, ReviewedLayout layout) {
		Shared shared = setup.shared();
		PatroniTimers timers = shared.timers();
		List<Basis> basis = new ArrayList<>();
		Map.of("ttl", timers.ttl(), "loop_wait", timers.loopWait(), "retry_timeout", timers.retryTimeout(),
				"maximum_lag_on_failover", shared.maximumLag(), "synchronous_mode",
				shared.isQuorum() ? "quorum" : shared.isSynchronous(), "failsafe_mode",
				shared.at("failsafe_mode").isOn())
			.forEach((name, value) -> basis.add(Basis.of(name, value, shared.at(name).line(), shared.whole())));
		basis.sort(Comparator.comparing(Basis::name));
		Optional<Proxy.Server> server = layout.proxy().map((proxy) -> proxy.servers().get(0));
		HaproxyTimers haproxy = server
			.map((one) -> one.timers(layout.proxy().orElseThrow().get("timeout check").seconds(0)))
			.orElse(null);
		if (haproxy != null) {
			Line line = server.orElseThrow().option("inter").line();
			basis.add(Basis.of("HAProxy",
					"inter %dms fall %d rise %d".formatted(haproxy.interMs(), haproxy.fall(), haproxy.rise()), line,
					true));
		}
		else if (layout.proxied() || setup.companions().unread().contains(ConfigTopic.HAPROXY)
				|| (!setup.haproxy().isEmpty() && !layout.hasVip())) {
			basis.add(Basis.of("HAProxy", "", Line.NONE, false));
		}
		if (!layout.hasVip() && !Collections.disjoint(setup.companions().unread(),
				Set.of(ConfigTopic.KEEPALIVED, ConfigTopic.VIP_MANAGER))) {
			basis.add(Basis.of("VIP", "", Line.NONE, false));
		}
		KeepalivedTimers keepalived = layout.vip()
			.map(Prediction::timers)
			.orElse(KeepalivedTimers.of(Design.FULL, timers));
		String adverts = "advert_int %s interval %d rise %d".formatted(keepalived.advertInterval(),
				keepalived.interval(), keepalived.rise());
		layout.vip()
			.ifPresent((vip) -> basis.add(Basis.of("Keepalived", adverts, vip.block().directive().line(), true)));
		if (basis.stream().anyMatch((one) -> one.origin() == Basis.Origin.UNKNOWN)) {
			return new Prediction(null, shared.maximumLag(), basis);
		}

		boolean v2 = setup.patroni().stream().anyMatch((file) -> file.at("etcd").isSet());
		Shape shape = FactsCode.shape(layout.nodes((setup.size() > 0) ? 2 : 3), layout.vip().isPresent(), v2,
				setup.members().stream().anyMatch((member) -> !member.promotable()));
		boolean on = shared.isSynchronous();
		Synchronous synchronous = new Synchronous(on,
				on ? (shared.at("synchronous_node_count").number(1) > 1 ? 2 : 1) : 0,
				on && shared.at("synchronous_mode_strict").isOn(), shared.isQuorum());
		return new Prediction(new ClusterFacts(shape, timers, synchronous, shared.at("failsafe_mode").isOn(),
				keepalived, haproxy, Probes.USUAL, replicationTimeout(shared)), shared.maximumLag(), basis);
	}

	private static KeepalivedTimers timers(VrrpInstance vip) {
		KeepalivedTimers check = vip.tracked().isEmpty() ? new KeepalivedTimers(1, 1, 1, 1, 1)
				: vip.tracked().get(0).timers();
		return new KeepalivedTimers(vip.advertInterval(), check.interval(), check.timeout(), check.fall(),
				check.rise());
	}

	private static int replicationTimeout(Shared shared) {
		String typed = shared.at("postgresql/parameters/wal_sender_timeout").word().replace("min", "m");
		double seconds = new Directive(Line.NONE, List.of(typed)).seconds(REPLICATION_TIMEOUT);
		return (seconds < 1) ? Integer.MAX_VALUE : (int) seconds;
	}

	public Optional<Forecast> of(Scenario scenario) {
		List<Forecast> all = (this.facts != null) ? Forecasts.of(this.facts) : List.of();
		return all.stream().filter((one) -> one.scenario() == scenario).findFirst();
	}

}
