package dev.pghaadvisor.component;

import java.util.function.UnaryOperator;

import dev.pghaadvisor.rules.Design;

/**
 * One way to break one invariant.
 *
 * @param invariant the invariant's name
 * @param design the design of the plan to break
 * @param change the change that breaks the invariant
 * @param message part of the expected message
 */
public record Break(String invariant, Design design, UnaryOperator<Spoilt> change, String message) {
}
