/** Finds the config files in what people paste or upload. */
@NullMarked
package dev.pghaadvisor.review.paste;

import org.jspecify.annotations.NullMarked;
