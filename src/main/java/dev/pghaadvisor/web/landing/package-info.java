/** Shows both designs and the presets, and loads the answers from an earlier bundle. */
@ApplicationModule(allowedDependencies = { "text", "plan", "yaml", "questionnaire", "rules", "forecast", "advice",
		"request", "report", "web.server", "web.input", "web.wizard" })
@NullMarked
package dev.pghaadvisor.web.landing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
