/**
 * Shows the pages in other languages. English is the source language. Files and the API
 * are not translated.
 */
@ApplicationModule(allowedDependencies = { "text", "questionnaire", "rules", "advice", "report", "web.server" })
@NullMarked
package dev.pghaadvisor.web.language;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
