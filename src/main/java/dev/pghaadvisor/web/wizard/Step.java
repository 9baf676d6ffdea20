package dev.pghaadvisor.web.wizard;

import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.input.GivenAnswers;
import org.jspecify.annotations.Nullable;

/**
 * What one page of the wizard asks: one topic, or every question.
 *
 * @param topics all topics, for the bar
 * @param id the id of the topic, or {@value #WHOLE}
 */
record Step(List<Topic> topics, String id) {

	private static final String WHOLE = "all";

	/** An unknown or missing id opens the first step. */
	static Step of(@Nullable String id, GivenAnswers given) {
		List<Topic> topics = Topic.all(given);
		String known = Stream.concat(topics.stream().map(Topic::id), Stream.of(WHOLE))
			.filter((one) -> one.equals(id))
			.findFirst()
			.orElse(topics.getFirst().id());
		return new Step(topics, known);
	}

	/** A mistyped size must be corrected in its own field. */
	Step withSizeField() {
		return this.topics.stream()
			.filter((topic) -> !isWhole() && topic.asks(DatabaseSize.CHOICE.id()))
			.findFirst()
			.map((topic) -> new Step(this.topics, topic.id()))
			.orElse(this);
	}

	public boolean isWhole() {
		return this.id.equals(WHOLE);
	}

	boolean isFirst() {
		return position() == 0;
	}

	public List<Topic> shown() {
		return isWhole() ? this.topics : List.of(this.topics.get(position()));
	}

	/** The topic of the Next button, or null if the recommendation comes next. */
	public @Nullable Topic next() {
		int next = position() + 1;
		return (isWhole() || next == this.topics.size()) ? null : this.topics.get(next);
	}

	public Message title() {
		return isWhole() ? Message.of("advisor.your-situation") : Message.of("advisor.step",
				shown().getFirst().section().heading(), position() + 1, this.topics.size());
	}

	/** The questions whose options are on the page. */
	public List<QuestionView> questions() {
		return shown().stream()
			.flatMap((topic) -> Stream.concat(topic.questions(), topic.forHosts().stream().filter((view) -> isWhole())))
			.filter(this::hasOptions)
			.toList();
	}

	/** A step replaces the ranges of sizes with one field. */
	public boolean hasOptions(QuestionView view) {
		return isWhole() || !view.prompt().isAt(Prompt.Place.FIRST)
				|| !view.question().id().equals(DatabaseSize.CHOICE.id());
	}

	public boolean hasSizeField() {
		return shown().stream().anyMatch((topic) -> topic.asks(DatabaseSize.CHOICE.id()));
	}

	private int position() {
		return this.topics.stream().map(Topic::id).toList().indexOf(this.id);
	}

}
