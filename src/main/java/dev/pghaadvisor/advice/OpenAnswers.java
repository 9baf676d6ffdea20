package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.intent.Intent;
import dev.pghaadvisor.advice.layout.Layout;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.WitnessBackups;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.questionnaire.Answers;

/** The settings that a new cluster can get where the user left them open. */
final class OpenAnswers {

	private static final String MODE = "replication";

	private static final String ALONE = "without-standby";

	private static final Map<String, String> WITNESS = Map.of("hosts", "two-and-witness", "backups", "witness");

	private OpenAnswers() {
	}

	/** A third machine that we order for the backups also votes. */
	static Answers preferred(Intent intent) {
		Answers answers = intent.answers();
		boolean ordered = answers.is("backups", "host", "witness")
				|| answers.is("backups", "s3") && answers.isOpen("backups");
		if (intent.layout().wantsAdvice() && WitnessBackups.hasAddress(intent.fields()) && allowsWitness(intent)
				&& !intent.layout().hosts().isEmpty()) {
			return answers.adjusted(Map.of("hosts", "two-and-witness"));
		}
		return (ordered && canAddWitness(intent)) ? answers.adjusted(WITNESS) : answers;
	}

	/**
	 * What to try if the preferred answers leave a requirement unmet.
	 * @param free whether other hosts are allowed
	 */
	static Stream<Map<String, String>> alternatives(Intent intent, Layout usual, boolean free) {
		Answers answers = usual.advice().answers();
		int typed = intent.layout().hosts().size();
		List<Map<String, String>> all = new ArrayList<>();
		if (!usual.shape().single()) {
			all.addAll(answers.is("rpo", "zero")
					? List.of(Map.of(MODE, "quorum"), Map.of(ALONE, "stop"), Map.of(ALONE, "stop", MODE, "quorum"),
							Map.of(ALONE, "continue"), Map.of(MODE, "by-need"),
							Map.of(ALONE, "continue", MODE, "by-need"))
					: List.of(Map.of(MODE, "sync"), Map.of(MODE, "by-need")));
		}
		else if (answers.is("backups", "none") && (typed == 0 || WitnessBackups.hasAddress(intent.fields()))) {
			all.add(Map.of("backups", "host"));
		}
		if (typed > 0 && usual.advice().given().isPresent()) {
			// The user's own layout is better changed than run without confirmed commits.
			all.remove(Map.of(MODE, "by-need"));
		}
		all.removeIf((change) -> !change.keySet().stream().allMatch(answers::isOpen));
		if (free && answers.isOpen("backups") && canAddWitness(intent)) {
			all.add(WITNESS);
		}
		boolean pair = answers.is("etcd", "existing") ? typed <= 2 : typed <= 1 && answers.is("sites", "two", "distant")
				&& answers.is("hosts", "two-and-witness", "three") && !intent.layout().saysFull();
		if (free && pair && !usual.shape().single()) {
			// A server in each site needs fewer hosts than a cluster and its standby, and
			// an existing etcd doesn't fail with the leader.
			List<Map<String, String>> modes = new ArrayList<>(List.of(Map.of()));
			modes.addAll((answers.is("etcd", "existing") && !answers.is("hosts", "two")) ? all : List.of());
			for (Map<String, String> mode : modes) {
				all.add(new HashMap<>(mode));
				all.get(all.size() - 1).put("hosts", "two");
			}
		}
		return all.stream()
			.filter((change) -> intent.layout().running() == null && answers.questionnaire().offers(change)
					&& !answers.options().entrySet().containsAll(change.entrySet()));
	}

	/** A failover leaves no replica to read from if there is only one. */
	static Map<String, String> fitting(Intent intent, Layout layout) {
		Answers answers = layout.advice().answers();
		return (intent.isOpen() && layout.shape().candidates() == 2 && answers.is("read-scaling", "planned", "now")
				&& answers.isOpen("read-fallback") && answers.is("read-fallback", "nowhere"))
						? Map.of("read-fallback", "leader") : Map.of();
	}

	/** Hosts that were entered for a server and its standby stay that. */
	private static boolean canAddWitness(Intent intent) {
		return allowsWitness(intent) && Stream
			.of(InventoryFields.BACKUP_HOST_ADDRESS, InventoryFields.S3_BUCKET, InventoryFields.STANDBY_HOSTS)
			.noneMatch((field) -> intent.fields().containsKey(field.id()));
	}

	private static boolean allowsWitness(Intent intent) {
		Answers answers = intent.answers();
		int typed = intent.layout().hosts().size();
		return intent.isOpen() && answers.is("hosts", "two") && answers.is("etcd", "none")
				&& !answers.is("sites", "two", "distant") && answers.is("host-failures", "one")
				&& (typed == 0 || typed == Footprint.SIMPLE_2W.hosts()) && answers.questionnaire().offers(WITNESS);
	}

}
