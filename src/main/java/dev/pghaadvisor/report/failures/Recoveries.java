package dev.pghaadvisor.report.failures;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.DesignForecast;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.availability.Availability;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.report.view.Budget;
import dev.pghaadvisor.report.view.Recovery;
import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/** Words "When something fails", and the yearly downtime behind it. */
public final class Recoveries {

	private Recoveries() {
	}

	public static Recovery of(DesignForecast own) {
		AutomaticRecoveries automatic = new AutomaticRecoveries(own);
		return new Recovery(automatic.rows(), automatic.basis().then(probes(own.assessment())),
				new ManualRepairs(own.assessment()).rows(), notes(own.assessment()));
	}

	private static Message probes(Assessment cluster) {
		return Message.of("recovery.probes", cluster.facts().probes().intervalSeconds())
			.when(cluster.shape().entry().balanced());
	}

	private static List<Message> notes(Assessment cluster) {
		List<Message> notes = new ArrayList<>();

		betweenSites(cluster).stream().limit(1).forEach((key) -> notes.add(Message.of("limit." + key)));
		// No failover ends these outages, so the table's longest times don't cover them.
		notes.add(Message.of(cluster.plan().synchronous().on() ? "limit.link-or-connections" : "limit.connections"));
		return notes;
	}

	public static List<Message> limits(Assessment cluster) {
		boolean single = cluster.shape().single();
		List<String> keys = new ArrayList<>(betweenSites(cluster));
		keys.add(single ? "etcd.server" : "etcd");
		if (!single && !cluster.survival().fatalPairs().isEmpty()) {
			keys.add("two-hosts");
		}
		if (OtherSite.of(cluster.plan()).isEmpty() && !cluster.survival().spansSites()) {
			keys.add("site");
		}
		keys.add("mistake");
		return Stream
			.of(timersAndMode(cluster.plan()).stream(), rareLoss(cluster).stream(),
					keys.stream().map((key) -> Message.of("limit." + key)))
			.flatMap(Function.identity())
			.toList();
	}

	private static List<Message> timersAndMode(ClusterPlan plan) {
		if (plan.shape().single()) {
			return List.of();
		}
		boolean playbooks = plan.shape().platform().installed();
		Message strict = Message.sentences(Message.of("row.replication.stall"),
				Message.of(playbooks ? "row.replication.restore" : "row.replication.restore-clone")
					.when(plan.shape().addOns().backedUp()),
				Message.of("row.replication.service").when(playbooks));
		Message lock = Message.of("row.timers.lock", plan.patroni().ttl() - plan.patroni().loopWait(),
				plan.patroni().ttl());
		return plan.synchronous().strict() ? List.of(lock, strict) : List.of(lock);
	}

	private static Optional<Message> rareLoss(Assessment cluster) {
		if (cluster.shape().single() || !cluster.loss().possible() || !cluster.loss().rare()) {
			return Optional.empty();
		}
		return Optional.of(Message.of("limit.rare-loss", cluster.loss().wholeSeconds(), cluster.loss().megabytes()));
	}

	private static List<String> betweenSites(Assessment cluster) {
		if (!cluster.survival().spansSites()) {
			return List.of();
		}
		Synchronous mode = cluster.plan().synchronous();
		String distance = cluster.plan().advice().answers().is("sites", "two-and-witness") ? "distance.databases"
				: "distance";
		boolean waits = mode.on() && cluster.plan().unsafeSettings().isEmpty()
				&& mode.nodeCount() >= cluster.shape().nodes().perSite(Role.POSTGRESQL);
		return waits ? List.of(distance, "other-site") : List.of(distance);
	}

	public static @Nullable Budget budget(@Nullable Assessment cluster) {
		if (cluster == null) {
			return null;
		}
		Availability availability = cluster.availability();
		return new Budget(availability.verdict(), availability.downtime().percent(), availability.terms()
			.stream()
			.map((term) -> new Budget.Assumed(term.event(), new Decimal(BigDecimal.valueOf(term.perYear())).trimmed(),
					Durations.ofOutage(term.seconds()), Durations.ofOutage(term.total())))
			.toList());
	}

}
