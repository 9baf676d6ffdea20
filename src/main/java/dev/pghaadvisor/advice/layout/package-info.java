/** Turns answers and hosts into a layout. Start with {@link Layouts}. */
@NullMarked
package dev.pghaadvisor.advice.layout;

import org.jspecify.annotations.NullMarked;
