package dev.pghaadvisor.review;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.review.QuestionVerdict.Question;
import dev.pghaadvisor.review.QuestionVerdict.Reply;
import dev.pghaadvisor.text.Message;

/** The answers that can open a review, worst first. The order is our judgement. */
enum Headline {

	NO_FAILOVER("headline.no-failover", Question.FAILOVER, Reply.NO, ""),

	DOUBTFUL_FAILOVER("headline.doubtful-failover", Question.FAILOVER, Reply.UNKNOWN, "doubt"),

	/** Asynchronous replication is a choice, so only a finding counts. */
	LOSS("headline.loss", Question.COMMIT_LOSS, Reply.YES, "finding"),

	STRANGER("headline.stranger", Question.STRANGER, Reply.YES, ""),

	NO_RESTORE("headline.no-restore", Question.RESTORE, Reply.NO, ""),

	UNKNOWN_FAILOVER("headline.unknown-failover", Question.FAILOVER, Reply.UNKNOWN, "missing"),

	FAILOVER("headline.failover", Question.FAILOVER, Reply.YES, "");

	private final String key;

	private final Question question;

	private final Reply reply;

	private final String reason;

	Headline(String key, Question question, Reply reply, String reason) {
		this.key = key;
		this.question = question;
		this.reply = reply;
		this.reason = reason;
	}

	/** Up to three answers of the worst cluster. */
	static Message of(List<Review.Cluster> clusters) {
		Review.Cluster worst = clusters.stream().min(Comparator.comparing((one) -> matching(one).get(0))).orElseThrow();
		Message text = matching(worst).stream()
			.limit(3)
			.map((one) -> Message.of(one.key))
			.reduce((first, next) -> Message.of("headline.both", first, next))
			.orElseThrow();
		return (clusters.size() > 1) ? Message.of("headline.worst-cluster", clusters.size(), text) : text;
	}

	/** Never empty, because each answer about failover has a headline. */
	private static List<Headline> matching(Review.Cluster cluster) {
		return Stream.of(values()).filter((one) -> cluster.answers().stream().anyMatch(one::matches)).toList();
	}

	private boolean matches(QuestionVerdict answer) {
		return answer.question() == this.question && answer.reply() == this.reply
				&& answer.reason().key().endsWith(this.reason);
	}

}
