/** Compares two recommendations and describes the differences. */
@NullMarked
package dev.pghaadvisor.report.change;

import org.jspecify.annotations.NullMarked;
