package dev.pghaadvisor.component.cluster;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.OwnSetting;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleSource;
import dev.pghaadvisor.rules.Words;
import dev.pghaadvisor.text.Message;

/** The PostgreSQL settings that the user chose, which override all others. */
public final class OwnSettings extends Component {

	private static final RuleSource SOURCE = new RuleSource("postgresql-wal", "PostgreSQL: write-ahead log settings",
			"https://www.postgresql.org/docs/17/runtime-config-wal.html");

	private static final RuleSource RELEASE_NOTES = new RuleSource("postgresql-19", "PostgreSQL 19",
			"https://www.postgresql.org/docs/19/release-19.html");

	public OwnSettings() {
		super("own", Phase.OPTION);
	}

	@Override
	public PostgresSettings.Layer layer() {
		return PostgresSettings.Layer.USER;
	}

	@Override
	public List<PostgresSettings.Setting> settings(Advice advice, Shape shape, Inventory inventory) {
		return inventory.ownSettings().stream().map(OwnSetting::setting).toList();
	}

	@Override
	public List<Finding> concerns(ClusterPlan plan) {
		return Stream.of(riskedCommits(plan), fewerLocks(plan)).flatMap(Optional::stream).toList();
	}

	private static Optional<Finding> riskedCommits(ClusterPlan plan) {
		List<String> risky = plan.unsafeSettings();
		return risky.isEmpty() ? Optional.empty()
				: Optional.of(
						Finding.risk("own-settings-risk-commits",
								new Words(Message.of("own-settings", String.join(", ", risky)),
										Message.of("own-settings.change"), Message.of("own-settings.because")),
								SOURCE));
	}

	/** Only the tuning's own value doubles with PostgreSQL 19. */
	private static Optional<Finding> fewerLocks(ClusterPlan plan) {
		if (plan.shape().platform().postgresql() < 19) {
			return Optional.empty();
		}
		return plan.postgres()
			.from(PostgresSettings.Layer.USER, "max_locks_per_transaction")
			.map((own) -> Finding.risk("own-lock-limit-shrinks", new Words(Message.of("locks.fewer", own.value()),
					Message.of("locks.double"), Message.of("locks.because")), RELEASE_NOTES));
	}

}
