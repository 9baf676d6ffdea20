/**
 * Turns the advice and the user's inventory into a cluster plan that satisfies all
 * invariants.
 */
@NullMarked
@ApplicationModule(type = ApplicationModule.Type.OPEN,
		allowedDependencies = { "text", "questionnaire", "rules", "yaml" })
package dev.pghaadvisor.plan;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
