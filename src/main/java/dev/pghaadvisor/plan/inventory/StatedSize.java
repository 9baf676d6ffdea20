package dev.pghaadvisor.plan.inventory;

import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.questionnaire.Answers;
import org.jspecify.annotations.Nullable;

/**
 * The database's size in GB. It is read before the rest of the inventory, because it also
 * answers the question about the size.
 */
public final class StatedSize {

	public static final String FIELD = "databaseSizeGb";

	static final int MOST = 100_000;

	static final int FASTEST_LINK_MBIT = 400_000;

	private StatedSize() {
	}

	/**
	 * @throws IllegalArgumentException with the reason, if the value is no size
	 */
	public static int read(Object given) {
		return Measure.DATA.read(given, MOST);
	}

	/** Returns empty for an invalid size too, which the inventory refuses later. */
	public static Optional<Integer> in(InventoryRequest inventory) {
		return valid(inventory.fields().get(FIELD), Measure.DATA, MOST);
	}

	/** The bandwidth at which that size is restored. */
	static Optional<Integer> backupLinkIn(InventoryRequest inventory) {
		return valid(inventory.fields().get(InventoryFields.BACKUP_LINK_MBIT.id()), Measure.MBIT, FASTEST_LINK_MBIT);
	}

	private static Optional<Integer> valid(@Nullable Object given, Measure measure, int most) {
		try {
			return (given == null || given.toString().isBlank()) ? Optional.empty()
					: Optional.of(measure.read(given, most));
		}
		catch (IllegalArgumentException ex) {
			return Optional.empty();
		}
	}

	/** A running cluster keeps the answer that its files were tuned for. */
	public static Answers answering(Answers answers, AskedCluster cluster, Optional<Integer> size) {
		String question = DatabaseSize.CHOICE.id();
		return size.map((gigabytes) -> DatabaseSize.holding(gigabytes).id())
			.filter((option) -> !cluster.isRecorded() && answers.questionnaire().offers(question, option))
			.map((option) -> answers.adjusted(Map.of(question, option)))
			.orElse(answers);
	}

}
