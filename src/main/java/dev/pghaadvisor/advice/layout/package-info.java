/** The layouts that the planner chooses from, and their order. */
@NullMarked
package dev.pghaadvisor.advice.layout;

import org.jspecify.annotations.NullMarked;
