/** Exposes the web UI's features as a JSON API. */
@ApplicationModule(allowedDependencies = { "text", "review", "yaml", "questionnaire", "rules", "plan", "request",
		"forecast", "bundle", "advice", "report", "store", "web.server", "web.input", "web.files", "web.reports" })
@NullMarked
package dev.pghaadvisor.web.api;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
