package dev.pghaadvisor.questionnaire;

/**
 * Origin of an answer. ASSUMED means that the user was not sure, and DERIVED that the
 * answer follows from another one.
 */
public enum AnswerSource {

	GIVEN, DEFAULTED, ASSUMED, DERIVED,

	/** The user gave another answer, which the rest of the request overrules. */
	CHANGED

}
