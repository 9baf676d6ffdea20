/** What a request asks for, read once into types. */
@NullMarked
package dev.pghaadvisor.advice.intent;

import org.jspecify.annotations.NullMarked;
