package dev.pghaadvisor.component.cluster;

import java.util.List;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleSource;
import dev.pghaadvisor.rules.Words;
import dev.pghaadvisor.text.Message;

/** Logical replication slots that Patroni keeps across failovers. */
public final class LogicalSlots extends Component {

	private static final RuleSource SOURCE = new RuleSource("patroni-slots", "Patroni: permanent replication slots",
			"https://patroni.readthedocs.io/en/latest/dynamic_configuration.html");

	public LogicalSlots() {
		super("slots", Phase.OPTION);
	}

	@Override
	public List<PostgresSettings.Setting> settings(Advice advice, Shape shape, Inventory inventory) {
		return inventory.logicalSlots().isEmpty() ? List.of() : List.of(new PostgresSettings.Setting("wal_level",
				"logical", Message.of("setting.wal-level.logical"), PostgresSettings.Scope.DCS));
	}

	@Override
	public List<Finding> concerns(ClusterPlan plan) {
		return plan.inventory().logicalSlots().isEmpty() ? List.of()
				: List.of(Finding.risk("logical-slots-repeat-changes", Words.of("logical-slots"), SOURCE));
	}

}
