/** Reads the hosts that users paste: lists, tables, inventories and tools' output. */
@ApplicationModule(allowedDependencies = { "text", "yaml", "questionnaire", "plan", "request" })
@NullMarked
package dev.pghaadvisor.web.hosts;

import org.jspecify.annotations.NullMarked;

import org.springframework.modulith.ApplicationModule;
