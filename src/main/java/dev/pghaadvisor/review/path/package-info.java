/**
 * What listens, what connects to it, and what remains without each host. Start with
 * {@link dev.pghaadvisor.review.path.Wiring}.
 */
@NullMarked
package dev.pghaadvisor.review.path;

import org.jspecify.annotations.NullMarked;
