/** The checks, one class for each program. */
@NullMarked
package dev.pghaadvisor.review.check;

import org.jspecify.annotations.NullMarked;
