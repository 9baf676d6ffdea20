package dev.pghaadvisor.questionnaire;

/** A possible answer to a question. */
public record Option(String id, String label, String meaning) {
}
