/** Reads input from links and forms and echoes it safely. */
@ApplicationModule(allowedDependencies = { "forecast", "advice", "text", "yaml", "rules", "yaml", "questionnaire",
		"plan", "request", "report", "rules", "web.hosts" })
@NullMarked
package dev.pghaadvisor.web.input;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
