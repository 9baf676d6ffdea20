/** Addresses, names and ports. */
@NullMarked
package dev.pghaadvisor.plan.network;

import org.jspecify.annotations.NullMarked;
