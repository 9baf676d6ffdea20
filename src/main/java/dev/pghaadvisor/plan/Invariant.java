package dev.pghaadvisor.plan;

import java.util.function.Function;

/**
 * A condition that every plan must meet.
 *
 * @param name a short, hyphenated name
 * @param because the consequence of violating the invariant
 * @param check returns the offending values, or an empty string
 */
public record Invariant(String name, String because, Function<ClusterPlan, String> check) {
}
