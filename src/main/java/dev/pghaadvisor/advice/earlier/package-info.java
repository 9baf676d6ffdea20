/**
 * The only place that knows what earlier releases asked and built. It migrates their
 * generated files and reports, so that their clusters stay the same.
 */
@NullMarked
package dev.pghaadvisor.advice.earlier;

import org.jspecify.annotations.NullMarked;
