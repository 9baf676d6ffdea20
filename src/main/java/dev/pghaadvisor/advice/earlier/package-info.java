/**
 * The only place that knows what earlier releases asked and built. It upgrades their
 * answers and inventories, so that their clusters stay the same.
 */
@NullMarked
package dev.pghaadvisor.advice.earlier;

import org.jspecify.annotations.NullMarked;
