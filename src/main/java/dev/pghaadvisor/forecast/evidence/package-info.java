/** Reads the lab's measurements and shows them beside forecasts. */
@NullMarked
package dev.pghaadvisor.forecast.evidence;

import org.jspecify.annotations.NullMarked;
