package dev.pghaadvisor.questionnaire;

/** Origin of an answer. ASSUMED means that the user was not sure. */
public enum AnswerSource {

	GIVEN, DEFAULTED, ASSUMED

}
