/** Chooses the cluster for a request. Start with {@link Planner}. */
@NullMarked
package dev.pghaadvisor.advice.planner;

import org.jspecify.annotations.NullMarked;
