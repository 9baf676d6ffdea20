/** Reads YAML and reports every error with its line and column. */
@NullMarked
@ApplicationModule(allowedDependencies = "text")
package dev.pghaadvisor.yaml;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
