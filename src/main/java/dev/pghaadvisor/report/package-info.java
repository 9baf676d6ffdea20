/** Renders a recommendation as text, diagrams and documents. */
@ApplicationModule(type = ApplicationModule.Type.OPEN,
		allowedDependencies = { "text", "questionnaire", "rules", "plan", "forecast", "bundle", "component", "advice" })
@NullMarked
package dev.pghaadvisor.report;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
