/** Stores a report and shows the report and its files to anyone who has the link. */
@ApplicationModule(allowedDependencies = { "text", "questionnaire", "rules", "plan", "bundle", "advice", "report",
		"store", "web.server", "web.input", "web.files", "web.wizard" })
@NullMarked
package dev.pghaadvisor.web.reports;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
