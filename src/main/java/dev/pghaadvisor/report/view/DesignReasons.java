package dev.pghaadvisor.report.view;

import java.util.List;
import java.util.stream.Collectors;

import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Remedy;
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

	public DesignReasons {
		topics = List.copyOf(topics);
	}

	/** Which design a topic's answers call for. */
	public enum Stance implements Named {

		NO_FAILOVER, REQUIRES_FULL, CALLS_FOR_FULL, SIMPLE_SUFFICES, FAVOURS_FULL, FAVOURS_SIMPLE, EITHER, NEEDS_FULL,
		NEEDS_SIMPLE, FULL_OVERRULED, SIMPLE_OVERRULED

	}

	/**
	 * @param id the section's id
	 * @param questions the ids of the answers' questions
	 * @param rules the ids of the rules behind {@code follows}
	 * @param stance the id of a {@link Stance}
	 * @param offers other clusters that meet the same requirements
	 */
	public record Topic(String id, String title, List<String> questions, List<Said> answers, List<Message> follows,
			List<String> rules, String stance, boolean decides, List<OtherCluster> offers) {

		public Topic {
			questions = List.copyOf(questions);
			answers = List.copyOf(answers);
			follows = List.copyOf(follows);
			rules = List.copyOf(rules);
			offers = List.copyOf(offers);
		}

		public Message label() {
			if (this.decides && !this.stance.equals(Stance.NO_FAILOVER.id())) {
				return Message
					.of(this.stance.contains(Design.FULL.id()) ? "stance.decides-full" : "stance.decides-simple");
			}
			return Message.of("stance." + this.stance);
		}

		public boolean takesASide() {
			return this.decides || !this.stance.equals(Stance.EITHER.id());
		}

		/** The answers as plain text, like the next method. */
		public String said() {
			return this.answers.stream().map(Said::toString).collect(Collectors.joining(" · "));
		}

		public String consequence() {
			return this.follows.stream().map(Message::english).collect(Collectors.joining(" "));
		}

	}

	/** Another cluster, and the answers that lead to it. */
	public record OtherCluster(Remedy remedy, ReportView.Fix fix) {

	}

	public boolean assumes() {
		return this.topics.stream().flatMap((topic) -> topic.answers().stream()).anyMatch(Said::assumed);
	}

	public boolean assumesAll() {
		return this.topics.stream().flatMap((topic) -> topic.answers().stream()).allMatch(Said::assumed);
	}

}
