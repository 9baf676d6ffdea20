/** The pages of the config review. */
@ApplicationModule(allowedDependencies = { "questionnaire", "forecast", "text", "yaml", "rules", "advice", "report",
		"review", "web.input" })
@NullMarked
package dev.pghaadvisor.web.review;

import org.jspecify.annotations.NullMarked;

import org.springframework.modulith.ApplicationModule;
