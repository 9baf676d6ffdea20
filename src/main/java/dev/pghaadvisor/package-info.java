/** Recommends a PostgreSQL high-availability design and generates its files. */
@NullMarked
package dev.pghaadvisor;

import org.jspecify.annotations.NullMarked;
