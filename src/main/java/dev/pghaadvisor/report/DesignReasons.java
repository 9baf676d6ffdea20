package dev.pghaadvisor.report;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.Requirement;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Standby;
import dev.pghaadvisor.questionnaire.Answer;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Section;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.text.Message;

/**
 * "Why this design": what follows from the answers, topic by topic.
 *
 * @param ranking why a topic that favours the other design didn't win, or
 * {@link Message#NONE}
 * @param comparesDesigns false for one server, which has no use for either design
 * @param query the answers, for links to the questions
 */
public record DesignReasons(List<Topic> topics, Message ranking, boolean comparesDesigns, String query) {

	/** A reader needs these answers, even if no rule mentions them. */
	private static final Set<String> MAIN = Set.of("criticality", "workload", "availability", "rto", "rpo",
			"read-scaling", "failover-errors", "host-failures", "sites", "network", "team");

	public DesignReasons {
		topics = List.copyOf(topics);
	}

	/** Which design a topic's answers call for. */
	enum Stance implements Named {

		NO_FAILOVER, REQUIRES_FULL, CALLS_FOR_FULL, SIMPLE_SUFFICES, FAVOURS_FULL, FAVOURS_SIMPLE, EITHER

	}

	/**
	 * @param id the section's id
	 * @param questions the ids of the answers' questions
	 * @param rules the ids of the rules behind {@code follows}
	 * @param stance the id of a {@link Stance}
	 */
	public record Topic(String id, String title, List<String> questions, List<Said> answers, List<Message> follows,
			List<String> rules, String stance, boolean decides) {

		public Topic {
			questions = List.copyOf(questions);
			answers = List.copyOf(answers);
			follows = List.copyOf(follows);
			rules = List.copyOf(rules);
		}

		public Message label() {
			return Message.of("stance." + this.stance);
		}

		/** The answers as plain text, like the next two. */
		public String said() {
			return this.answers.stream().map(Said::toString).collect(Collectors.joining(" · "));
		}

		public String consequence() {
			return this.follows.stream().map(Message::english).collect(Collectors.joining(" "));
		}

		public String result() {
			return label() + (this.decides ? " (decides)" : "");
		}

	}

	static DesignReasons of(Recommendation recommendation, Shape shape) {
		Arguments arguments = new Arguments(recommendation.advice());
		Optional<Finding> deciding = arguments.deciding();
		Answers answers = recommendation.advice().answers();
		List<Topic> topics = answers.questionnaire().sections().stream().map((section) -> {
			List<Finding> fired = arguments.in(section);
			List<Answer> shown = section.questions()
				.stream()
				.map((question) -> answers.unadjusted(question.id()))
				.filter((answer) -> isShown(answer, arguments.all()))
				.toList();
			return new Topic(section.id(), section.title(), section.questions().stream().map(Question::id).toList(),
					shown.stream().map((answer) -> said(answer, answers)).toList(),
					fired.isEmpty() ? List.of(otherwise(section, recommendation, shape))
							: fired.stream()
								.map((one) -> ReportView.ofRule(one.rule(), "because", one.because()))
								.toList(),
					fired.stream().map(Finding::rule).toList(), stance(fired).id(),
					deciding.filter(fired::contains).isPresent());
		}).filter((topic) -> !topic.answers().isEmpty() || !topic.rules().isEmpty()).toList();
		return new DesignReasons(topics, (shape.design() == recommendation.advice().ruled())
				? ranking(topics, deciding, shape.design()) : Message.NONE, !shape.single(),
				ReportView.query(recommendation.given()));
	}

	/** A rule's later conditions mostly exclude special cases, which defaults pass. */
	private static boolean isShown(Answer answer, List<Finding> fired) {
		Question question = answer.question();
		boolean usual = answer.option().id().equals(question.defaultOption());
		return MAIN.contains(question.id()) || fired.stream()
			.anyMatch((one) -> one.answers()
				.keySet()
				.stream()
				.limit(usual ? 1 : Long.MAX_VALUE)
				.anyMatch(question.id()::equals));
	}

	private static Said said(Answer answer, Answers answers) {
		String question = answer.question().id();
		return MAIN.contains(question) ? Said.of(answer)
				: Said.of(answer, Wording.answer(question, answer.option().id(), answers.questionnaire()));
	}

	private static Stance stance(List<Finding> fired) {
		Effect first = fired.stream()
			.min(Comparator.comparing(Arguments::precedence))
			.map(Finding::effect)
			.orElse(null);
		if (first instanceof Effect.ManualFailover) {
			return Stance.NO_FAILOVER;
		}
		if (first instanceof Effect.RequireFull) {
			return fired.stream().anyMatch(HaproxyAnswer::isEssential) ? Stance.REQUIRES_FULL : Stance.CALLS_FOR_FULL;
		}
		if (first instanceof Effect.SimpleSuffices) {
			return Stance.SIMPLE_SUFFICES;
		}
		int lean = Arguments.lean(fired);
		return (lean == 0) ? Stance.EITHER : (lean > 0) ? Stance.FAVOURS_FULL : Stance.FAVOURS_SIMPLE;
	}

	/** Without a rule, the topic's row says what its answers did to the cluster. */
	private static Message otherwise(Section topic, Recommendation recommendation, Shape shape) {
		List<Requirement> verdicts = recommendation.requirements()
			.stream()
			.filter((one) -> topic.questions().stream().map(Question::id).anyMatch(one.question()::equals))
			.toList();
		boolean met = verdicts.stream().allMatch(Requirement::met);
		return switch (topic.id()) {
			case "workload" -> Message.of("follows.workload");
			case "sla" -> Message.of(!met ? "follows.sla.unmet"
					: shape.single() ? "follows.sla.by-hand"
							: (recommendation.advice().settings().value(Standby.CHOICE) == Standby.SITE)
									? "follows.sla.met-for-hosts" : "follows.sla.met");
			case "read-scaling" -> reason(verdicts.stream(), "read-scaling").orElse(Message.of("follows.no-reads"));
			case "failure-tolerance" -> reason(verdicts.stream().filter(Requirement::met), "host-failures")
				.orElse(Message.of("follows.failure-stops-writes"));
			case "environment" -> Message.of("follows.entry." + (shape.entry().balanced() ? "balancer"
					: (shape.entry() == ClientAccess.KEEPALIVED) ? "vip" : shape.entry().id()));
			default -> Message.of("follows.nothing");
		};
	}

	private static Optional<Message> reason(Stream<Requirement> verdicts, String question) {
		return verdicts.filter((one) -> one.question().equals(question)).map(Requirement::reason).findFirst();
	}

	private static Message ranking(List<Topic> topics, Optional<Finding> deciding, Design design) {
		Stance against = (design == Design.FULL) ? Stance.FAVOURS_SIMPLE : Stance.FAVOURS_FULL;
		if (topics.stream().map(Topic::stance).noneMatch(against.id()::equals)) {
			return Message.NONE;
		}
		return Message
			.of("ranking." + deciding.map((one) -> Arguments.isWeight(one) ? design.id() : "require").orElse("tie"));
	}

	public boolean assumes() {
		return this.topics.stream().flatMap((topic) -> topic.answers().stream()).anyMatch(Said::assumed);
	}

}
