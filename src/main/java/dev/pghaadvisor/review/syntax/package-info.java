/** Finds the lines that a program refuses, or that the review doesn't understand. */
@NullMarked
package dev.pghaadvisor.review.syntax;

import org.jspecify.annotations.NullMarked;
