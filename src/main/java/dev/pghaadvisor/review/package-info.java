/**
 * Reviews the files of an existing cluster. Nothing is stored, logged, run or resolved.
 */
@ApplicationModule(type = ApplicationModule.Type.OPEN,
		allowedDependencies = { "text", "yaml", "questionnaire", "rules", "plan", "forecast", "advice", "report" })
@NullMarked
package dev.pghaadvisor.review;

import org.jspecify.annotations.NullMarked;

import org.springframework.modulith.ApplicationModule;
