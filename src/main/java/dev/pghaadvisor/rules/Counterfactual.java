package dev.pghaadvisor.rules;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * A change to the answers and the resulting design, which is null if no design is
 * suitable.
 */
public record Counterfactual(Map<String, String> change, @Nullable Design design) {
}
