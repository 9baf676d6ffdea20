package dev.pghaadvisor.advice;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import dev.pghaadvisor.text.Message;

/**
 * The smallest change that meets a requirement.
 *
 * @param words what to do. If answers change, the sentence leads up to them
 * @param answers the answers to change, if any
 */
public record Remedy(Message words, Map<String, String> answers) {

	public Remedy {
		answers = Collections.unmodifiableMap(new TreeMap<>(answers));
	}

	/** The change as it is written in answers.yaml. */
	public String inYaml() {
		return (this.words + " "
				+ this.answers.entrySet()
					.stream()
					.map((answer) -> answer.getKey() + ": " + answer.getValue())
					.collect(Collectors.joining(", ")))
			.strip();
	}

}
