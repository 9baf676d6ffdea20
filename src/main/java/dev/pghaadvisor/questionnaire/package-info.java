/** Defines the questions, options and defaults, and validates answers. */
@NullMarked
@ApplicationModule(allowedDependencies = { "text", "yaml" })
package dev.pghaadvisor.questionnaire;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
