package dev.pghaadvisor.review;

import java.util.Optional;

import dev.pghaadvisor.review.QuestionVerdict.Question;
import dev.pghaadvisor.review.QuestionVerdict.Reply;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.Shared;
import dev.pghaadvisor.text.Message;

/**
 * Answers the questions about commits, backups and access. A reassuring answer needs
 * evidence.
 */
record SafetyAnswers(ReviewedCluster cluster) {

	/** A finding with which the replication mode no longer bounds the loss. */
	Optional<Message> unboundedLoss() {
		return this.cluster.found("durability-off", "cluster-identity-differs", "member-name-duplicate",
				"hba-replication-missing", "postgresql-tls-off", "replication-login-fails", "replica-stops-replay",
				"etcd3-lock-bug");
	}

	QuestionVerdict commitLoss() {
		Question question = Question.COMMIT_LOSS;
		Shared shared = this.cluster.setup().shared();
		Optional<Message> finding = unboundedLoss()
			.or(() -> this.cluster.found("sync-not-effective", "data-not-persistent"));
		if (finding.isPresent()) {
			return question.answer(Reply.YES, "because.finding", finding.get());
		}
		if (!shared.knows("synchronous_mode") || (shared.isSynchronous() && !shared.knows("synchronous_mode_strict"))) {
			return question.answer(Reply.UNKNOWN, "because.missing", Need.SHOW_CONFIG.what());
		}
		if (!shared.isSynchronous() || shared.isStandbyCluster()) {
			return question.answer(Reply.YES, "because.asynchronous");
		}
		if (!shared.at("synchronous_mode_strict").isOn()) {
			return question.answer(Reply.YES, "because.not-strict");
		}
		return !this.cluster.waitsAtOnce()
				? question.answer(Reply.YES, "because.strict-gap").provided("provided.no-base-conf")
				: this.cluster.missing("durability-off")
					.map((need) -> question.answer(Reply.UNKNOWN, "because.missing", need))
					.orElse(question.answer(Reply.NO, "because.strict").provided("provided.one-copy"));
	}

	QuestionVerdict restore() {
		Question question = Question.RESTORE;
		if (this.cluster.setup().shared().isStandbyCluster()) {
			return question.answer(Reply.UNKNOWN, "because.source-backups");
		}
		return this.cluster.found("backup-missing", "archiver-failing", "backup-config-mismatch", "archive-unsafe")
			.map((title) -> question.answer(Reply.NO, "because.finding", title).provided("provided.no-other-backups"))
			.or(() -> this.cluster.found("backup-on-member")
				.map((title) -> question.answer(Reply.UNKNOWN, "because.doubt", title)))
			.or(() -> this.cluster.missing("backup-missing", "archive-unsafe", "archiver-failing", "backup-on-member")
				.map((need) -> question.answer(Reply.UNKNOWN, "because.missing", need)))
			.orElse(question.answer(Reply.YES, "because.backed-up").provided("provided.tested"));
	}

	QuestionVerdict stranger() {
		Question question = Question.STRANGER;
		Setup setup = this.cluster.setup();
		boolean open = this.cluster.verdict("hba-open-to-all").isFound();
		return this.cluster.found("hba-trust-remote", "pgbouncer-no-password")
			.or(() -> this.cluster.found("password-from-sample").filter((title) -> open))
			.map((title) -> question.answer(Reply.YES, "because.finding", title))
			.or(() -> this.cluster.found("restapi-unprotected", "etcd-unprotected")
				.map((title) -> question.answer(Reply.YES, "because.takes-over", title)))
			.map((yes) -> yes.provided("provided.reachable"))
			.or(() -> this.cluster.found("password-from-sample")
				.map((title) -> question.answer(Reply.UNKNOWN, "because.doubt", title)))
			.or(() -> this.cluster.missing("hba-trust-remote", "restapi-unprotected", "etcd-unprotected")
				.or(() -> this.cluster.missing("pgbouncer-no-password").filter((need) -> !setup.pgbouncer().isEmpty()))
				.map((need) -> question.answer(Reply.UNKNOWN, "because.missing", need)))
			.orElse(question.answer(Reply.NO, "because.guarded")
				.provided(open ? "provided.passwords-open" : "provided.passwords")
				.providedIf(setup.otherDcs().isPresent(), "provided.guarded-dcs"));
	}

}
