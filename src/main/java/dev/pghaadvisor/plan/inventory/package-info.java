/** Parses and validates the hosts, names and sizes that the user enters. */
@NullMarked
package dev.pghaadvisor.plan.inventory;

import org.jspecify.annotations.NullMarked;
