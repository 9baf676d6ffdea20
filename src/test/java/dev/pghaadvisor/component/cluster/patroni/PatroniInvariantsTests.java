package dev.pghaadvisor.component.cluster.patroni;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.component.Break;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.component.InvariantsTestBase;
import dev.pghaadvisor.plan.ExampleAdvice;
import dev.pghaadvisor.plan.Invariant;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.PostgresSettings.Scope;
import dev.pghaadvisor.plan.settings.PostgresSettings.Setting;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Breaks each Patroni and PostgreSQL invariant. */
class PatroniInvariantsTests extends InvariantsTestBase {

	@Override
	protected List<Invariant> invariants() {
		return new Patroni().invariants();
	}

	@Override
	protected List<Break> breaks() {
		return List.of(
				new Break("timers-within-ttl", Design.SIMPLE,
						(plan) -> plan.patroni(new PatroniTimers(30, 11, 10, 300)),
						"loop_wait 11 + 2 * retry_timeout 10 = 31 > ttl 30"),
				new Break("timers-at-least-patronis-minimum", Design.SIMPLE,
						(plan) -> plan.patroni(new PatroniTimers(19, 5, 5, 300)),
						"ttl 19, retry_timeout 5, loop_wait 5"),
				new Break("restart-in-place-without-synchronous-mode", Design.SIMPLE,
						(plan) -> plan.synchronous(new Synchronous(false, 0)),
						"primary_start_timeout 0 with synchronous_mode off"),
				new Break("nothing-that-patroni-sets-itself", Design.SIMPLE,
						(plan) -> plan.setting(new Setting("cluster_name", "x", Message.plain(""), Scope.DCS)),
						"cluster_name"),
				new Break("shared-settings-in-the-dcs", Design.SIMPLE,
						(plan) -> plan.setting(new Setting("max_wal_senders", "10", Message.plain(""), Scope.LOCAL)),
						"max_wal_senders"),
				new Break("pools-within-max-connections", Design.SIMPLE,
						(plan) -> plan.setting(new Setting("max_connections", "24", Message.plain(""), Scope.DCS)),
						"max_connections 24 leaves 14 sessions for applications"),
				new Break("wal-within-its-disk", Design.SIMPLE,
						(plan) -> plan
							.setting(new Setting("max_slot_wal_keep_size", "40GB", Message.plain(""), Scope.LOCAL)),
						"> 80% of 51200 MB"),
				new Break("memory-within-the-host", Design.SIMPLE,
						(plan) -> plan.setting(new Setting("shared_buffers", "6GB", Message.plain(""), Scope.LOCAL)),
						"shared_buffers 6144 MB + maintenance_work_mem 704 MB + 5 * autovacuum_work_mem 176 MB > half of 12288 MB"),
				new Break("huge-pages-within-the-host", Design.SIMPLE,
						(plan) -> plan.setting(new Setting("huge_pages", "try", Message.plain(""), Scope.LOCAL))
							.setting(new Setting("shared_buffers", "6GB", Message.plain(""), Scope.LOCAL)),
						" MB of huge pages > half of 12288 MB"),
				new Break("senders-and-slots-for-every-member", Design.SIMPLE,
						(plan) -> plan.setting(new Setting("max_replication_slots", "5", Message.plain(""), Scope.DCS)),
						"max_wal_senders 10, max_replication_slots 5, needed 6"),
				new Break("fewer-synchronous-standbys-than-replicas", Design.SIMPLE,
						(plan) -> plan.synchronous(new Synchronous(true, 2)), "2 of 2 replicas are synchronous"));
	}

	@Test
	void allowsTwoSynchronousStandbysWhenToleratingTwoHostFailures() {
		Advice advice = ExampleAdvice.of(Design.FULL, Map.of("synchronous-node-count", "2"),
				Map.of("host-failures", "two"));
		assertThat(Components.plan(advice, Inventory.example(Shape.of(advice))).synchronous().nodeCount()).isEqualTo(2);
	}

}
