/** The programs and options that make up a cluster, with one class for each. */
@ApplicationModule(allowedDependencies = { "text", "questionnaire", "rules", "plan", "forecast", "bundle" })
@NullMarked
package dev.pghaadvisor.component;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
