package dev.pghaadvisor.advice.earlier;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.intent.DesignWish;
import dev.pghaadvisor.advice.intent.Intent;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.questionnaire.Answer;
import dev.pghaadvisor.questionnaire.AnswerSource;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.RuleBook;

/** The upgrades for advice that has changed since an earlier release. */
final class EarlierAdvice {

	/**
	 * What these rules' answers counted for the full design in earlier releases. Running
	 * clusters depend on the values.
	 */
	private static final Map<String, Integer> WEIGHTS = Map.of("business-favours-full", -1,
			"large-workload-favours-full", 0, "planned-reads-need-a-read-port", 0);

	private EarlierAdvice() {
	}

	/**
	 * Returns whether a request names hosts, but neither records their layout nor asks
	 * for today's advice.
	 */
	private static boolean mightRun(Intent intent) {
		return !intent.isNew() && !Built.isIn(intent.fields()) && !intent.layout().hosts().isEmpty();
	}

	static Intent keepDesign(RuleBook book, Intent intent) {
		return mightRun(intent)
				? intent.with(intent.layout().with(new DesignWish(design(book.advise(intent.answers())), true)))
				: intent;
	}

	/** The advice for a new cluster, with the design that this request keeps or chose. */
	static Advice advice(RuleBook book, Intent intent) {
		return keepDesign(book, intent).layout().wish().advise(book, intent.answers());
	}

	/** The design that earlier releases chose, or empty if it is today's. */
	private static Optional<Design> design(Advice today) {
		int weight = today.findings()
			.stream()
			.mapToInt((finding) -> (finding.effect() instanceof Effect.Favour favour) ? WEIGHTS.getOrDefault(
					finding.rule(), (favour.design() == Design.FULL) ? favour.weight() : -favour.weight()) : 0)
			.sum();
		return (today.design() == Design.FULL && today.allows(Design.SIMPLE) && weight <= 0)
				? Optional.of(Design.SIMPLE) : Optional.empty();
	}

	/** A request with a backup host keeps it where we now suggest a bucket. */
	static Intent keepBackupHost(Intent intent) {
		Answers answers = intent.answers();
		return (answers.is("backups", "s3") && answers.answer("backups").source() == AnswerSource.DERIVED
				&& intent.fields().containsKey(InventoryFields.BACKUP_HOST_ADDRESS.id())
				&& !intent.fields().containsKey(InventoryFields.S3_BUCKET.id())
				&& answers.questionnaire().offers("backups", "host")) ? intent.answering(Map.of("backups", "host"))
						: intent;
	}

	/**
	 * We now suggest strict mode, but not to a running cluster or a request that says to
	 * keep writing.
	 */
	static Intent keepPlainQuorum(Intent intent) {
		return (Built.isIn(intent.fields()) || "continue".equals(intent.answers().given().get("without-standby")))
				? intent.keeping(Intent.Kept.PLAIN_QUORUM) : intent;
	}

	/**
	 * Earlier releases suggested no write load or second site, and across three sites
	 * quorum commit only for zero loss.
	 */
	static Intent keepSuggestions(Intent intent) {
		Answers answers = intent.answers();
		boolean across = answers.is("sites", "three")
				&& !(answers.is("rpo", "zero") && answers.is("without-standby", "stop"));
		Map<String, String> defaults = answers.all()
			.stream()
			.filter((answer) -> answer.source() == AnswerSource.DERIVED)
			.map(Answer::question)
			.filter((question) -> question.id().matches("write-load|second-site")

					|| across && question.id().equals("replication"))
			.collect(Collectors.toMap(Question::id, Question::defaultOption));
		return (intent.layout().running() == null) ? intent
				: intent.answering(Built.isIn(intent.fields()) ? defaults : Map.of()).keeping(Intent.Kept.SUGGESTIONS);
	}

	/** A request without derived answers can predate the question about replication. */
	static Intent keepReplication(Intent intent) {
		Answers answers = intent.answers();
		return (answers.derive() != Derive.ALL && !answers.questionnaire().asks(Derive.KEY)
				&& answers.is("replication", "by-need")) ? intent.keeping(Intent.Kept.REPLICATION) : intent;
	}

	/**
	 * Earlier releases had no backups for EL, so they accepted its hosts without a
	 * repository.
	 */
	static Intent keepNoRepository(Intent intent) {
		return (intent.listedHosts()
			.stream()
			.anyMatch((host) -> host instanceof Map<?, ?> fields && fields.containsKey("address"))
				&& Stream.of(InventoryFields.BACKUP_HOST_ADDRESS, InventoryFields.S3_BUCKET)
					.allMatch((field) -> Objects.toString(intent.fields().get(field.id()), "").isBlank()))
							? intent.keeping(Intent.Kept.NO_REPOSITORY) : intent;
	}

	/**
	 * Hosts in the example subnet got an example standby of the same size, which a test
	 * cluster might run.
	 */
	static Intent keepMirroredStandby(Intent intent) {
		return (mightRun(intent) || Built.isIn(intent.fields()) && intent.fields().containsKey("hosts"))
				? intent.keeping(Intent.Kept.MIRRORED_STANDBY) : intent;
	}

}
