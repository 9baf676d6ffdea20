/** Forecasts what clients see in each failure, and for how long. */
@NullMarked
@ApplicationModule(type = ApplicationModule.Type.OPEN,
		allowedDependencies = { "text", "questionnaire", "rules", "plan" })
package dev.pghaadvisor.forecast;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
