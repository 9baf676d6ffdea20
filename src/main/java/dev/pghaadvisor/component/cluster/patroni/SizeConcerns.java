package dev.pghaadvisor.component.cluster.patroni;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.component.entry.Pools;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.Rebuild;
import dev.pghaadvisor.plan.Restore;
import dev.pghaadvisor.plan.inventory.OwnSetting;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleSource;
import dev.pghaadvisor.rules.Words;
import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;

/** Warnings about hosts that are too small for the stated workload. */
public final class SizeConcerns {

	private static final RuleSource SOURCE = new RuleSource("postgresql-connections",
			"PostgreSQL: connections and authentication",
			"https://www.postgresql.org/docs/17/runtime-config-connection.html");

	private static final RuleSource STANDBY = new RuleSource("postgresql-standby", "PostgreSQL: replication settings",
			"https://www.postgresql.org/docs/17/runtime-config-replication.html");

	/** A rebuild that takes at least this many hours triggers a warning. */
	private static final double LONG = 4;

	private SizeConcerns() {
	}

	static List<Finding> of(ClusterPlan plan) {
		if (plan.shape().single() && !plan.hasStandbyServer()) {
			return memory(plan).stream().toList();
		}
		return Stream.of(memory(plan), copying(plan), rebuilding(plan)).flatMap(Optional::stream).toList();
	}

	/** Warns if rebuilding a replica would take hours. */
	private static Optional<Finding> rebuilding(ClusterPlan plan) {
		Optional<Restore> restore = Restore.ofReplica(plan);
		return restore.isPresent() ? restoring(restore.get()) : cloning(Rebuild.of(plan));
	}

	private static Optional<Finding> restoring(Restore restore) {
		if (restore.minutes() < LONG * 60) {
			return Optional.empty();
		}
		Words words = new Words(restore.asRebuild(), Message.of("rebuild.faster-repository"),
				Message.of("rebuild.unthrottled"));
		return Optional.of(Finding.risk("rebuild-takes-hours", words, STANDBY));
	}

	private static Optional<Finding> cloning(Rebuild rebuild) {
		if (rebuild.hours() < LONG) {
			return Optional.empty();
		}
		Words words = new Words(
				Message.of("rebuild.cloning", rebuild.time(), rebuild.gigabytes(), rebuild.network())
					.then(Message.of("rebuild.throttled")),
				Message.of("rebuild.faster-network").when(!rebuild.isAtMaxRate()),
				Message.of("rebuild.cloning.because", rebuild.gigabytes(), rebuild.speed())
					.then(Message.of("rebuild.each-tb").when(rebuild.isOfAtLeastThat())));
		return Optional.of(Finding.risk("rebuild-takes-hours", words, STANDBY));
	}

	/**
	 * Warns if a new replica would lose its slot during cloning and be unable to catch
	 * up.
	 */
	private static Optional<Finding> copying(ClusterPlan plan) {
		Copying copying = Copying.of(plan);
		// A replica can fetch the missing WAL from the archive, but a standby site can't.
		boolean hasArchive = plan.shape().addOns().backedUp() && OtherSite.of(plan).isEmpty();
		if (hasArchive || !copying.losesSlot()) {
			return Optional.empty();
		}
		// A slot can use up to half of the disk.
		long disk = (long) Math.ceil(copying.needed() * 2 / 1024.0);
		Copying faster = copying.fastEnough();
		Words words = new Words(
				Message.of("copying.slow", copying.rebuild().gigabytes(), copying.rebuild().time(),
						copying.maxWalRate()),
				faster.losesSlot() ? Message.of("copying.change", disk)
						: Message.of("copying.change-or-link", disk, faster.rebuild().network()),
				Message.of("copying.because", copying.peak()));
		return Optional.of(Finding.risk("copy-outruns-its-slot", words, STANDBY));
	}

	/** Warns if there isn't enough memory for the requested number of connections. */
	public static Optional<Finding> memory(ClusterPlan plan) {
		Sizes sizes = Sizes.of(plan);
		if (plan.shape().addOns().pooled()) {
			// Only the pools and a few direct clients open sessions.
			Pools pools = new Pools(plan);
			sizes = sizes.withSessions(pools.count() * pools.size() + pools.authConnections() + Pools.DIRECT);
		}
		long needed = sizes.worst();
		if (needed <= sizes.memory()) {
			return Optional.empty();
		}
		long kept = plan.inventory().databaseMemoryGb() * 1024L - sizes.memory();
		long enough = plan.inventory().databaseMemoryGb();
		while (sizes.with(enough * 1024 - kept).worst() > enough * 1024 - kept) {
			enough++;
		}
		String own = plan.inventory()
			.ownSettings()
			.stream()
			.map(OwnSetting::name)
			.filter((name) -> name.matches(".*work_mem|shared_buffers|max_connections"))
			.collect(Collectors.joining(", "));
		Effect warn = new Effect.Suggest(
				Message
					.of("memory.short", sizes.connections(), Decimal.of(needed / 1024.0, 1),
							Decimal.of(sizes.memory() / 1024.0, 1))
					.then(Message.of("memory.own-cause", own).when(!own.isEmpty())),
				Message.of(plan.shape().addOns().pooled() ? "memory.change.pooled" : "memory.change", enough)
					.then(Message.of("memory.own-change", own).when(!own.isEmpty())));
		return Optional.of(new Finding("memory-for-connections", warn, Map.of(),
				Message.of("memory.because", Sizes.CONNECTION), List.of(SOURCE)));
	}

}
