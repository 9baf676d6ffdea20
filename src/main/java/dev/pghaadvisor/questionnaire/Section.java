package dev.pghaadvisor.questionnaire;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A group of related questions. */
public record Section(@JsonProperty("section") String id, String title, String intro, List<Question> questions) {

	public Section {
		questions = List.copyOf(questions);
	}

}
