/** Sentences that are stored as a key with arguments, and rendered in any language. */
@ApplicationModule(allowedDependencies = {})
@NullMarked
package dev.pghaadvisor.text;

import org.jspecify.annotations.NullMarked;

import org.springframework.modulith.ApplicationModule;
