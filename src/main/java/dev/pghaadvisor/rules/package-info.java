/** The rule book, which turns answers into advice with reasons. */
@NullMarked
@ApplicationModule(allowedDependencies = { "text", "questionnaire", "yaml" })
package dev.pghaadvisor.rules;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
