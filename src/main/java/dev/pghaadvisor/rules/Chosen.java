package dev.pghaadvisor.rules;

/**
 * A setting's value and the reason it was chosen.
 *
 * @param value the typed value
 * @param reason the rule that chose the value, or the setting's declaration if the
 * default applies
 * @param <T> the value's type
 */
public record Chosen<T>(T value, Finding reason) {
}
