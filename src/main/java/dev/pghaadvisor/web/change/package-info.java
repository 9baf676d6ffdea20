/** The page that changes a running cluster. */
@ApplicationModule(allowedDependencies = { "web.files", "text", "yaml", "questionnaire", "rules", "plan", "bundle",
		"advice", "request", "report", "store", "web.server", "web.input", "web.reports" })
@NullMarked
package dev.pghaadvisor.web.change;

import org.jspecify.annotations.NullMarked;

import org.springframework.modulith.ApplicationModule;
