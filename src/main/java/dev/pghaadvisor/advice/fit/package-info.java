/** Holds a cluster that already runs against the wizard's answers. */
@NullMarked
package dev.pghaadvisor.advice.fit;

import org.jspecify.annotations.NullMarked;
