/**
 * Reads a request for a cluster, from an answers.yaml or from the API, and describes the
 * advice as JSON.
 */
@ApplicationModule(allowedDependencies = { "text", "yaml", "questionnaire", "rules", "plan", "forecast", "advice" })
@NullMarked
package dev.pghaadvisor.request;

import org.jspecify.annotations.NullMarked;

import org.springframework.modulith.ApplicationModule;
