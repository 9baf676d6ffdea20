package dev.pghaadvisor.advice.earlier;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.AnswerSource;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.text.Messages;

/**
 * Keeps today's advice from changing a cluster that an earlier release's request might
 * have built.
 */
public final class EarlierAdvice {

	/** The id of the notice about a replication mode that we would no longer suggest. */
	public static final String REPLICATION = "replication-is-kept";

	/**
	 * What these rules' answers counted for the full design in earlier releases. Running
	 * clusters depend on the values.
	 */
	private static final Map<String, Integer> WEIGHTS = Map.of("business-favours-full", -1,
			"large-workload-favours-full", 0);

	private EarlierAdvice() {
	}

	/**
	 * Returns whether a request names hosts, but neither records their layout nor asks
	 * for today's advice.
	 */
	public static boolean appliesTo(Answers answers, Map<String, ?> inventory) {
		return answers.derive() != Derive.ALL && !Built.isIn(inventory) && !Built.asksForDesign(inventory)
				&& inventory.get("hosts") instanceof List<?> hosts && !hosts.isEmpty();
	}

	/** The design that earlier releases chose, or empty if it is today's. */
	public static Optional<Design> design(Advice today) {
		int weight = today.findings()
			.stream()
			.mapToInt((finding) -> (finding.effect() instanceof Effect.Favour favour) ? WEIGHTS.getOrDefault(
					finding.rule(), (favour.design() == Design.FULL) ? favour.weight() : -favour.weight()) : 0)
			.sum();
		return (today.design() == Design.FULL && today.allows(Design.SIMPLE) && weight <= 0)
				? Optional.of(Design.SIMPLE) : Optional.empty();
	}

	/** A request with a backup host keeps it where we now suggest a bucket. */
	public static Answers withBackupHost(Answers answers, Map<String, ?> inventory) {
		return (answers.is("backups", "s3") && answers.answer("backups").source() == AnswerSource.DERIVED
				&& inventory.containsKey(InventoryFields.BACKUP_HOST_ADDRESS.id())
				&& !inventory.containsKey(InventoryFields.S3_BUCKET.id())
				&& answers.questionnaire().offers("backups", "host")) ? answers.with(Map.of("backups", "host"))
						: answers;
	}

	/**
	 * Keeps plain quorum commit where we now suggest strict mode, for a running cluster
	 * and for a request that says to keep writing.
	 */
	public static Answers withoutStrictMode(Answers answers, Map<String, ?> inventory) {
		boolean kept = Built.isIn(inventory) || "continue".equals(answers.given().get("without-standby"));
		return (kept && answers.is("replication", "strict")
				&& answers.answer("replication").source() == AnswerSource.DERIVED)
						? answers.with(Map.of("replication", "quorum")) : answers;
	}

	/**
	 * Offers quorum commit to a cluster whose request predates that question.
	 * @param facts the answers that the real hosts imply
	 */
	public static Optional<Finding> replication(Answers answers, Map<String, String> facts) {
		if (answers.derive() == Derive.ALL || answers.questionnaire().asks(Derive.KEY)
				|| !answers.is("replication", "by-need")) {
			return Optional.empty();
		}
		return answers.with(Map.of(Derive.KEY, Derive.ALL.id())).knowing(facts).is("replication", "quorum", "strict")
				? Optional.of(new Finding(REPLICATION,
						new Effect.Warn(Messages.text("kept.replication"), Messages.text("kept.replication.change"),
								Harm.NOTE, Map.of()),
						Map.of(), Messages.text("kept.replication.because"), List.of()))
				: Optional.empty();
	}

	/**
	 * Earlier releases had no backups for EL, so they accepted its hosts without a
	 * repository.
	 */
	public static boolean lacksRepository(Shape shape, Map<String, ?> inventory) {
		return !shape.platform().installed() && inventory.get("hosts") instanceof List<?> hosts
				&& hosts.stream().anyMatch((host) -> host instanceof Map<?, ?> fields && fields.containsKey("address"))
				&& Stream.of(InventoryFields.BACKUP_HOST_ADDRESS, InventoryFields.S3_BUCKET)
					.allMatch((field) -> Objects.toString(inventory.get(field.id()), "").isBlank());
	}

	/**
	 * Hosts in the example subnet got an example standby of the same size, which a test
	 * cluster might run.
	 */
	public static boolean hadMirroredStandby(ClusterPlan plan, Map<String, ?> inventory) {
		Answers answers = plan.advice().answers();
		return (appliesTo(answers, inventory) || Built.isIn(inventory) && inventory.containsKey("hosts"))
				&& answers.is("second-site", "by-need") && answers.answer("second-site").source() != AnswerSource.GIVEN
				&& plan.inventory().get(InventoryFields.STANDBY_HOSTS).isEmpty()
				&& OtherSite.of(plan).filter((other) -> other.machines().size() != plan.allHosts().size()).isPresent();
	}

}
