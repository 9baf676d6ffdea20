/** Reads the measurements of the lab and shows them beside forecasts. */
@NullMarked
package dev.pghaadvisor.forecast.evidence;

import org.jspecify.annotations.NullMarked;
