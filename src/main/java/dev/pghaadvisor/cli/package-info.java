/** The commands that work on an answers.yaml. They open no port and no store. */
@ApplicationModule(allowedDependencies = { "questionnaire", "rules", "plan", "forecast", "bundle", "advice", "request",
		"report", "review", "yaml", "text" })
@NullMarked
package dev.pghaadvisor.cli;

import org.jspecify.annotations.NullMarked;

import org.springframework.modulith.ApplicationModule;
