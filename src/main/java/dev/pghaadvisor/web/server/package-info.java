/** Handles headers, rate limits, logging and errors for all requests. */
@ApplicationModule(allowedDependencies = { "questionnaire", "plan" })
@NullMarked
package dev.pghaadvisor.web.server;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
