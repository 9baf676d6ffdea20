/**
 * Asks the questions and shows the recommendation, both in a live panel and on its own
 * page.
 */
@ApplicationModule(allowedDependencies = { "text", "questionnaire", "rules", "plan", "request", "forecast", "advice",
		"report", "web.server", "web.hosts", "web.input", "web.files" })
@NullMarked
package dev.pghaadvisor.web.wizard;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
