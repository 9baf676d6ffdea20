package dev.pghaadvisor.rules;

/**
 * A setting's value together with why it was chosen.
 *
 * @param value the typed value
 * @param reason the rule that chose it, or the declaration if none did
 * @param <T> the value's type
 */
public record Chosen<T>(T value, Finding reason) {
}
