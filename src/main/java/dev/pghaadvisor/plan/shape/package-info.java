/** Design, size and platform: how many hosts there are, and what each one runs. */
@NullMarked
package dev.pghaadvisor.plan.shape;

import org.jspecify.annotations.NullMarked;
