/** Timers and other settings that rules choose, with their types. */
@NullMarked
package dev.pghaadvisor.plan.settings;

import org.jspecify.annotations.NullMarked;
