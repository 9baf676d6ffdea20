package dev.pghaadvisor.request;

import java.util.List;

import dev.pghaadvisor.questionnaire.InputError;
import org.jspecify.annotations.Nullable;

/** A request can state the version 2, which changes nothing. */
public final class RequestVersion {

	/** The name of the field and of the URL parameter. */
	public static final String KEY = "version";

	public static final InputError UNKNOWN = new InputError(KEY, "This version doesn't exist", List.of("2"));

	private RequestVersion() {
	}

	public static boolean isValid(@Nullable String typed) {
		return typed == null || UNKNOWN.valid().contains(typed.strip());
	}

}
