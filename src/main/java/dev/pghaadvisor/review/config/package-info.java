/** Reads config files the way that their programs do, and keeps each line number. */
@NullMarked
package dev.pghaadvisor.review.config;

import org.jspecify.annotations.NullMarked;
