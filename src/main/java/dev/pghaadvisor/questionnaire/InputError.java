package dev.pghaadvisor.questionnaire;

import java.util.List;

/** An error in one field, with the values that the field accepts. */
public record InputError(String field, String message, List<String> valid) {
}
