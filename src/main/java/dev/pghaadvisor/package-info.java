/**
 * Recommends a PostgreSQL high-availability design and generates the config files for it.
 */
@NullMarked
package dev.pghaadvisor;

import org.jspecify.annotations.NullMarked;
