package dev.pghaadvisor.advice.intent;

import java.util.Optional;

import dev.pghaadvisor.rules.Design;

/**
 * The design that a new cluster gets instead of the rules' design, if its answers allow
 * it.
 *
 * @param design the design, or empty for the one that the rules choose
 * @param kept whether the hosts might already run, so that they also keep the rules' size
 */
public record DesignWish(Optional<Design> design, boolean kept) {
}
