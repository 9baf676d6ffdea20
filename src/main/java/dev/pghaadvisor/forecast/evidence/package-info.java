/** Reads the lab's measurements and shows them alongside the forecasts. */
@NullMarked
package dev.pghaadvisor.forecast.evidence;

import org.jspecify.annotations.NullMarked;
