package dev.pghaadvisor.text;

/** Asks for a message with its backticks, which {@link Prose} then reads. */
public record Marked(Message sentence) {
}
