/** Hosts, names and sizes that the user enters, and their reader. */
@NullMarked
package dev.pghaadvisor.plan.inventory;

import org.jspecify.annotations.NullMarked;
