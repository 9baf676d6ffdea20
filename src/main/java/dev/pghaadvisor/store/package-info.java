/** Stores and retrieves reports. No other package accesses the database. */
@ApplicationModule(allowedDependencies = { "text", "plan", "bundle", "advice", "report" })
@NullMarked
package dev.pghaadvisor.store;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
