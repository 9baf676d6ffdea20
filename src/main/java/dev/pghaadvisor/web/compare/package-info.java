/** Shows the results of two sets of answers side by side. */
@ApplicationModule(allowedDependencies = { "questionnaire", "rules", "advice", "report", "web.input", "web.files" })
@NullMarked
package dev.pghaadvisor.web.compare;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
