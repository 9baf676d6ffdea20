/** Typed timers and other settings chosen by the rules. */
@NullMarked
package dev.pghaadvisor.plan.settings;

import org.jspecify.annotations.NullMarked;
