package dev.pghaadvisor;

import java.nio.file.Path;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.rules.RuleFileException;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Creates the advisor and the report writer, which don't depend on Spring. */
@Configuration(proxyBeanMethods = false)
class AdvisorConfiguration {

	@Bean
	Measurements measurements() {
		return Measurements.bundled();
	}

	@Bean
	Advisor advisor(@Value("${advisor.rules:#{null}}") @Nullable Path rules, Measurements measurements)
			throws RuleFileException {
		return Advisor.withRules(rules, measurements);
	}

	@Bean
	ReportWriter reportWriter(Advisor advisor) {
		return new ReportWriter(advisor);
	}

}
