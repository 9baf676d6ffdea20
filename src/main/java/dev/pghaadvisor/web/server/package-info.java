/** Handles headers, rate limits, logging and errors for all requests. */
@ApplicationModule(allowedDependencies = { "text", "questionnaire", "plan", "bundle", "store" })
@NullMarked
package dev.pghaadvisor.web.server;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
