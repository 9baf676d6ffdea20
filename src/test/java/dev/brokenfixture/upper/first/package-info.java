/** Declares a dependency on a sibling package that comes later in the package order. */
@ApplicationModule(allowedDependencies = "upper.second")
@NullMarked
package dev.brokenfixture.upper.first;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
