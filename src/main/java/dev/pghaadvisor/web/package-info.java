/** Pages and API, one package per feature. No other package depends on this one. */
@ApplicationModule(allowedDependencies = {})
@NullMarked
package dev.pghaadvisor.web;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
