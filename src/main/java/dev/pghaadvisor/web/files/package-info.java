/**
 * Shows generated files with their explanations, both in previews and in stored reports.
 */
@ApplicationModule(allowedDependencies = { "text", "component", "questionnaire", "rules", "plan", "forecast", "advice",
		"bundle", "request", "report", "web.server", "web.input" })
@NullMarked
package dev.pghaadvisor.web.files;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
