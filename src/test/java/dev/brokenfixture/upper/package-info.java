/** Used by a package that does not declare the dependency. */
@ApplicationModule(allowedDependencies = {})
@NullMarked
package dev.brokenfixture.upper;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
