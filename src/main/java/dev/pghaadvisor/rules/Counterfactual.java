package dev.pghaadvisor.rules;

import java.util.Map;

/** A change to the answers and the resulting design. */
public record Counterfactual(Map<String, String> change, Design design) {
}
