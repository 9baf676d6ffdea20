/** Lists the rules and measurements that the advice is based on. */
@ApplicationModule(
		allowedDependencies = { "text", "questionnaire", "rules", "forecast", "advice", "report", "web.input" })
@NullMarked
package dev.pghaadvisor.web.catalogue;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
