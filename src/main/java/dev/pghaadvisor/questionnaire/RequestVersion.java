package dev.pghaadvisor.questionnaire;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

/** What a request means by the things that it leaves out. */
public enum RequestVersion {

	/** The request means what it did in earlier releases. */
	UNSTATED,

	/** The request means what the wizard means, under today's rules. */
	TWO;

	/** The name of the field and of the URL parameter. */
	public static final String KEY = "version";

	public static final String LATEST = "2";

	public static final InputError UNKNOWN = new InputError(KEY, "This version doesn't exist", List.of(LATEST));

	/** Returns empty for a version that doesn't exist. */
	public static Optional<RequestVersion> parse(@Nullable String typed) {
		if (typed == null) {
			return Optional.of(UNSTATED);
		}
		return typed.strip().equals(LATEST) ? Optional.of(TWO) : Optional.empty();
	}

	/** Reads the version among some answers. Own rules can use its key for a question. */
	public static Optional<RequestVersion> among(Map<String, String> answers, Questionnaire questionnaire) {
		return parse(questionnaire.asks(KEY) ? null : answers.get(KEY));
	}

}
