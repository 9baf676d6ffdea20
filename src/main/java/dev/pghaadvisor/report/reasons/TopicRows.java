package dev.pghaadvisor.report.reasons;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.questionnaire.Answer;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Section;
import dev.pghaadvisor.report.offers.AnswerWords;
import dev.pghaadvisor.report.offers.Notices;
import dev.pghaadvisor.report.view.DesignReasons;
import dev.pghaadvisor.report.view.DesignReasons.OtherCluster;
import dev.pghaadvisor.report.view.DesignReasons.Topic;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.report.view.Said;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.text.Message;

/**
 * Sorts the deciding rule and the plan's decisions into the rows of "Why this design".
 * The details list the other rules.
 */
public final class TopicRows {

	/** A reader needs these answers, even if no rule mentions them. */
	private static final Set<String> MAIN = Set.of("criticality", "workload", "availability", "rto", "rpo",
			"read-scaling", "failover-errors", "host-failures", "sites", "network", "team");

	private final Recommendation recommendation;

	private final ClusterPlan plan;

	private final Answers answers;

	private final Arguments arguments;

	private final Optional<Finding> deciding;

	private final DecisionEffects effects;

	private TopicRows(Recommendation recommendation, ClusterPlan plan) {
		this.recommendation = recommendation;
		this.plan = plan;
		this.answers = plan.advice().answers();
		this.arguments = new Arguments(plan.advice());
		this.deciding = this.arguments.deciding();
		this.effects = new DecisionEffects(recommendation, plan);
	}

	public static DesignReasons of(Recommendation recommendation, ClusterPlan plan) {
		TopicRows rows = new TopicRows(recommendation, plan);
		List<Topic> topics = plan.advice()
			.answers()
			.questionnaire()
			.sections()
			.stream()
			.map(rows::row)
			.filter((row) -> row.decides() || !row.follows().isEmpty())
			.toList();
		return new DesignReasons(topics, ReportView.query(recommendation.given()));
	}

	private Topic row(Section topic) {
		Optional<Finding> deciding = this.deciding.filter((one) -> this.arguments.topic(one) == topic);
		List<Message> follows = new ArrayList<>();
		// A cluster gives this reason on its card.
		if (deciding.isPresent() && this.plan.shape().single()) {
			follows.add(RuleReasons.behindVerdict(this.recommendation));
		}
		this.effects.lines()
			.stream()
			.filter((line) -> isIn(topic, line.question()))
			.forEach((line) -> follows.add(line.words()));
		return new Topic(topic.id(), topic.heading(), answersIn(topic), follows, deciding.isPresent(), offersIn(topic));
	}

	private boolean isIn(Section topic, String question) {
		return this.arguments.topic(question) == topic;
	}

	private List<OtherCluster> offersIn(Section topic) {
		return this.effects.alternatives()
			.stream()
			.filter((one) -> isIn(topic, one.question()))
			.map(DecisionEffects.Alternative::remedy)
			.flatMap((remedy) -> Stream.ofNullable(Notices.fix(remedy.answers(), this.recommendation))
				.map((fix) -> new OtherCluster(remedy, fix)))
			.toList();
	}

	private List<Said> answersIn(Section topic) {
		return this.answers.all()
			.stream()
			.map((answer) -> this.answers.statedOrChosen(answer.question().id()))
			.filter((answer) -> isShown(answer) && !isGivenUp(answer) && isIn(topic, answer.question().id()))
			.map(this::said)
			.toList();
	}

	/** A default that the other answers rule out would read as a promise. */
	private boolean isGivenUp(Answer answer) {
		return this.recommendation.requirements()
			.stream()
			.anyMatch((one) -> !one.scored() && one.question().equals(answer.question().id()));
	}

	/** A rule's later conditions mostly exclude special cases, which defaults pass. */
	private boolean isShown(Answer answer) {
		String question = answer.question().id();
		boolean usual = answer.option().id().equals(answer.question().defaultOption());
		if (MAIN.contains(question)
				|| (!usual && this.answers.isAsked(question) && question.equals(HostsAvailable.CHOICE.id()))) {
			return true;
		}
		return this.deciding.stream()
			.flatMap((finding) -> finding.answers().keySet().stream().limit(usual ? 1 : Long.MAX_VALUE))
			.anyMatch(question::equals);
	}

	private Said said(Answer answer) {
		String question = answer.question().id();
		Optional<Integer> typedSize = this.plan.inventory().find(InventoryFields.DATABASE_SIZE_GB);
		if (question.equals(DatabaseSize.CHOICE.id()) && typedSize.isPresent()) {
			return new Said(Message.of("said.typed-size", typedSize.get()), false);
		}
		return MAIN.contains(question) ? AnswerWords.said(answer) : AnswerWords.said(answer,
				AnswerWords.answer(question, answer.option().id(), this.answers.questionnaire()));
	}

}
