package dev.pghaadvisor.questionnaire;

/** The option assumed for "not sure", with the reason. */
public record NotSure(String option, String because) {
}
