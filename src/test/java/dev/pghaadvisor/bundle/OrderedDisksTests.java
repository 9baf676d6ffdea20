package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Disk;
import dev.pghaadvisor.plan.StoredBackups;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.settings.WriteLoad;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Holds the ordered disks against the programs' own checks, from 1 GB to 10 TB. */
@Exhaustive
@Requires({ Requirement.PYTHON, Requirement.HOST_SHELL })
class OrderedDisksTests {

	/** What ext4 leaves to an ordinary user. */
	private static final double AVAILABLE = 0.925;

	private static final double GIB = 1 << 30;

	private static final List<ClusterPlan> PLANS = plans();

	@TempDir
	private Path folder;

	private static List<ClusterPlan> plans() {
		Random random = new Random(7);
		List<Integer> sizes = new ArrayList<>(List.of(1, 500, 3000, 10240));
		random.doubles(36).forEach((exponent) -> sizes.add((int) Math.pow(10240, exponent)));
		return sizes.stream()
			.map((size) -> Sample.DEFAULT.with(
					Map.of("write-load", WriteLoad.values()[random.nextInt(3)].id(), "platform",
							"debian-" + random.nextInt(12, 14)),
					Map.of("databaseSizeGb", size, "backupRetentionDays", random.nextInt(1, 60)))
				.plan())
			.toList();
	}

	@Test
	void everyCheckPassesWhileTheMemberKeepsAllTheWalThatItCan() throws IOException {
		assertThat(refusals(OrderedDisksTests::freeGb, 5000)).isEmpty();
		// An import and a kept server's join each add a fifth.
		assertThat(PLANS).allMatch((plan) -> freeGb(plan) > plan.databaseGb() * 1.2);
	}

	@Test
	void withoutWalNoCheckDemandsMoreThanATenthAndTheMembersReserve() throws IOException {
		assertThat(refusals((plan) -> plan.databaseGb() * 1.1001 + 0.25, 0)).isEmpty();
	}

	@Test
	void bothRestoresNeedRoomForTheWalThatTheyReplay() throws IOException {
		assertThat(refusals((plan) -> plan.databaseGb() + 1.2, 64)).filteredOn((one) -> one.startsWith("restore"))
			.hasSize(2 * PLANS.size());
	}

	@Test
	void everyCheckRefusesACopyThatDoesNotFitAndNamesAWayOn() throws IOException {
		assertThat(refusals(ClusterPlan::databaseGb, 0)).hasSize(3 * PLANS.size())
			.allMatch((one) -> one.contains("too small for a second copy"));
	}

	@Test
	void theWholeRetentionLeavesWhatTheDiskAlertAsksFor() {
		assertThat(PLANS)
			.allSatisfy((plan) -> assertThat(peakGb(plan)).isLessThan(Disk.backupGb(plan) * (AVAILABLE - 0.15)));
	}

	private static double freeGb(ClusterPlan plan) {
		double wal = (plan.postgres().megabytes("max_wal_size") + plan.postgres().megabytes("max_slot_wal_keep_size"))
				/ 1024.0;
		return Disk.of(plan, plan.hosts().get(0)).get(0).sizeGb() * AVAILABLE - plan.databaseGb() - wal;
	}

	/** Plays half a year of backups with the report's assumptions, and one restore. */
	private static double peakGb(ClusterPlan plan) {
		int retention = plan.inventory().get(InventoryFields.BACKUP_RETENTION_DAYS);
		double changed = plan.shape().platform().hasBlockBackups() ? 0.1 : 1;
		double wal = StoredBackups.averageWal(plan) * 86_400 / 1024;
		TreeMap<Integer, Double> weeks = new TreeMap<>();
		double peak = 0;
		for (int day = 0; day < 180; day++) {
			double copies = (day % 7 == 0 || day == 80) ? 1 : changed;
			weeks.merge(day - day % 7, copies * plan.databaseGb(), Double::sum);
			peak = Math.max(peak, weeks.values().stream().mapToDouble((size) -> size).sum() / 3);
			weeks.merge(day - day % 7, wal, Double::sum);
			Integer oldestNeeded = weeks.lowerKey(day - retention);
			if (oldestNeeded != null) {
				weeks.headMap(oldestNeeded).clear();
			}
		}
		return peak;
	}

	private List<String> refusals(ToDoubleFunction<ClusterPlan> freeGb, int walFiles) throws IOException {
		String cases = PLANS.stream()
			.map((plan) -> "%d:%d:%d".formatted((long) (plan.databaseGb() * GIB),
					(long) (freeGb.applyAsDouble(plan) * GIB), plan.postgres().megabytes("max_wal_size")))
			.collect(Collectors.joining(" "));
		String functions = Sample.DEFAULT_SCRIPT.bundle().file("restore.sh").text().split("### Start here")[0];
		Path script = Files.writeString(this.folder.resolve("checks.sh"), functions + """
				cd "$1"
				PYTHONPATH=src/bundle/python/tests:src/bundle/python python3 -B src/test/resources/space_checks.py $3 $2
				df() { echo "$available"; }
				du() { :; }
				show_room_for_wal() { :; }
				first_segment=000000010000000000000001
				stored=$(seq -f '0000000100000000/00000001%016.0f-sum.zst' "$3")
				printf '%s\\n' $2 | while IFS=: read -r size available max_wal_mb; do
					(require_space_for_copy) || true
				done
				""");
		return Command
			.of("sh", script.toString(), Path.of("").toAbsolutePath().toString(), cases, String.valueOf(walFiles))
			.within(600)
			.run()
			.orThrow()
			.lines()
			.toList();
	}

}
