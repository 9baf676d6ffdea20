/** Declares no dependencies, but uses its sibling package. */
@ApplicationModule(allowedDependencies = {})
@NullMarked
package dev.brokenfixture.upper.second;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
