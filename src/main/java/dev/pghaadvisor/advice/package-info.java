/** Turns answers into a plan, forecasts and warnings. */
@ApplicationModule(type = ApplicationModule.Type.OPEN,
		allowedDependencies = { "text", "questionnaire", "rules", "plan", "forecast", "bundle", "component" })
@NullMarked
package dev.pghaadvisor.advice;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
