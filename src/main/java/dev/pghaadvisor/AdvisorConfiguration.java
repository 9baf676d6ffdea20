package dev.pghaadvisor;

import java.nio.file.Path;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Rehearsal;
import dev.pghaadvisor.advice.SupportedChoices;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.RuleFileException;
import org.jspecify.annotations.Nullable;
import org.thymeleaf.ITemplateEngine;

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
		return new Advisor((rules != null) ? own(rules) : RuleBook.bundled(SupportedChoices.ALL), measurements);
	}

	/**
	 * Loads custom rules and checks them against sample answers. The built-in rules are
	 * checked by the test suite instead.
	 */
	private static RuleBook own(Path rules) throws RuleFileException {
		RuleBook book = RuleBook.load(rules, SupportedChoices.ALL);
		Rehearsal.of(book);
		return book;
	}

	@Bean
	ReportWriter reportWriter(Advisor advisor, ITemplateEngine pages) {
		return new ReportWriter(advisor, pages);
	}

}
