package dev.pghaadvisor.report.failures;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.advice.DesignForecast;
import dev.pghaadvisor.advice.OutageFigures;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.evidence.MeasuredOutage;
import dev.pghaadvisor.forecast.evidence.RecordedLoad;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.report.view.Recovery;
import dev.pghaadvisor.text.Message;

/** Words the common failures after which writes resume without a person. */
final class AutomaticRecoveries {

	private final DesignForecast own;

	private final Assessment cluster;

	private final List<Recovery.Automatic> rows = new ArrayList<>();

	/** The measurements that the rows quote. */
	private final Map<Scenario, MeasuredOutage> quoted = new EnumMap<>(Scenario.class);

	AutomaticRecoveries(DesignForecast own) {
		this.own = own;
		this.cluster = own.assessment();
		if (this.cluster.shape().single()) {
			add(Scenario.POSTGRES_CRASH, "server-crash");
			this.rows.add(new Recovery.Automatic("reboot", Message.of("recovery.if.reboot"),
					Message.of("recovery.assumed", Durations.roughly(this.cluster.rebootMinutes())),
					Message.of("recovery.until-booted")));
			return;
		}
		// The figure at the top of the page only has the runs with a power loss.
		add(Scenario.LEADER_POWEROFF, networkLossIsLikePowerLoss() ? "power-or-network" : "power");
		if (!networkLossIsLikePowerLoss()) {
			add(Scenario.LEADER_NETSPLIT, "network");
		}
		add(Scenario.POSTGRES_CRASH, "crash");
		add(Scenario.SWITCHOVER, "switchover");
		add(Scenario.REPLICA_POWEROFF, commitsWaitForOneReplica() ? "synchronous-replica" : "replica");
		if (this.cluster.survival().spansSites() && this.cluster.survival().fatalSites().isEmpty()) {
			add(Scenario.SITE_CUT, "leaders-site");
		}
	}

	List<Recovery.Automatic> rows() {
		return this.rows;
	}

	/**
	 * Both have the same formula, so they share a row unless they were measured
	 * differently.
	 */
	private boolean networkLossIsLikePowerLoss() {
		return this.own.tested(Scenario.LEADER_POWEROFF).equals(this.own.tested(Scenario.LEADER_NETSPLIT));
	}

	private boolean commitsWaitForOneReplica() {
		return this.cluster.plan().synchronous().stalls(this.cluster.shape());
	}

	private void add(Scenario scenario, String failure) {
		this.own.of(scenario)
			.filter((forecast) -> !forecast.unbounded())
			.ifPresent((forecast) -> this.rows
				.add(new Recovery.Automatic(scenario.id(), Message.of("recovery.if." + failure), usually(forecast),
						OutageFigures.of(forecast, this.cluster).atMost())));
	}

	private Message usually(Forecast forecast) {
		return ownProxy(forecast).map((proxy) -> Message.of((this.cluster.shape().entry() == ClientAccess.KEEPALIVED)
				? "recovery.with-vip" : "recovery.with-haproxy", calculated(forecast), time(proxy)))
			.orElseGet(() -> time(forecast));
	}

	/** A replica that no commit waits for only matters to the clients of its HAProxy. */
	private Optional<Forecast> ownProxy(Forecast forecast) {
		return this.own.of(Scenario.LB_POWEROFF)
			.filter((proxy) -> forecast.scenario() == Scenario.REPLICA_POWEROFF
					&& this.cluster.shape().entryOnDatabaseHosts() && !commitsWaitForOneReplica());
	}

	private Message time(Forecast forecast) {
		Optional<MeasuredOutage> tested = this.own.tested(forecast.scenario());
		if (tested.isEmpty()) {
			return calculated(forecast);
		}
		this.quoted.put(forecast.scenario(), tested.get());
		return Message.of("recovery.measured", tested.get().words());
	}

	private static Message calculated(Forecast forecast) {
		return OutageFigures.seconds(forecast.expected());
	}

	Message basis() {
		if (this.quoted.isEmpty()) {
			return Message.of("tested.nothing");
		}
		return Message.of("tested.where", words(this.quoted.values().stream().map(MeasuredOutage::load).toList()))
			.then(Message.of("tested.larger"))
			.then(Message.of("tested.balancer").when(this.cluster.shape().entry().balanced()));
	}

	private static Message words(List<RecordedLoad> loads) {
		return loads.stream()
			.distinct()
			.map(RecordedLoad::words)
			.reduce((one, next) -> Message.of("tested.both", one, next))
			.orElseThrow();
	}

}
