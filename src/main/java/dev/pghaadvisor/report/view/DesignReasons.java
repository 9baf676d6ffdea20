package dev.pghaadvisor.report.view;

import java.util.List;
import java.util.stream.Collectors;

import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.text.Message;

/**
 * "Why this design": what follows from the answers, topic by topic.
 *
 * @param query the answers, for links to the questions
 */
public record DesignReasons(List<Topic> topics, String query) {

	public DesignReasons {
		topics = List.copyOf(topics);
	}

	/**
	 * @param id the section's id
	 * @param decides whether one of its answers decided the design
	 * @param offers other clusters that meet the same requirements
	 */
	public record Topic(String id, Message title, List<Said> answers, List<Message> follows, boolean decides,
			List<OtherCluster> offers) {

		public Topic {
			answers = List.copyOf(answers);
			follows = List.copyOf(follows);
			offers = List.copyOf(offers);
		}

		public Message label() {
			return Message.of("stance.decides");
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
