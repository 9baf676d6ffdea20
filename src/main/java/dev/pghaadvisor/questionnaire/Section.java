package dev.pghaadvisor.questionnaire;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pghaadvisor.text.Message;

/** A group of related questions. */
public record Section(@JsonProperty("section") String id, String title, String intro, List<Question> questions) {

	public Section {
		questions = List.copyOf(questions);
	}

	public Message heading() {
		return Message.written("section." + this.id + ".title", this.title);
	}

	public Message introduction() {
		return Message.written("section." + this.id + ".intro", this.intro);
	}

}
