package dev.pghaadvisor.request;

import java.util.List;

import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/** A request can state the version 2, which changes nothing. */
public final class RequestVersion {

	/** The name of the field and of the URL parameter. */
	public static final String KEY = "version";

	private static final String ONLY = "2";

	public static final InputError UNKNOWN = InputError.among(KEY, Message.of("input.no-version"), List.of(ONLY));

	private RequestVersion() {
	}

	public static boolean isValid(@Nullable String typed) {
		return typed == null || ONLY.equals(typed.strip());
	}

}
