/** Edits the user's own lines, and prints the edits as a diff without secrets. */
@NullMarked
package dev.pghaadvisor.review.edit;

import org.jspecify.annotations.NullMarked;
