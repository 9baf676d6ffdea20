package dev.pghaadvisor.store;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.document.Documents;
import dev.pghaadvisor.report.document.SharedPages;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** The store's beans without the web application, which takes most of a start. */
@AutoConfigurationPackage
@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, JdbcTemplateAutoConfiguration.class,
		JdbcClientAutoConfiguration.class, FlywayAutoConfiguration.class, HibernateJpaAutoConfiguration.class,
		DataJpaRepositoriesAutoConfiguration.class, TransactionAutoConfiguration.class,
		TaskExecutionAutoConfiguration.class })
@EnableConfigurationProperties(ReportProperties.class)
@Import(StoreConfiguration.class)
class StoreOnly {

	static ConfigurableApplicationContext run(String... options) {
		return new SpringApplicationBuilder(StoreOnly.class).web(WebApplicationType.NONE).run(options);
	}

	@Bean
	Advisor advisor() {
		return new Advisor(Recommendations.ADVISOR.ruleBook(), Measurements.bundled());
	}

	@Bean
	ReportWriter reportWriter(Advisor advisor) {
		return new ReportWriter(advisor);
	}

	@Bean
	SharedPages sharedPages() {
		return new Documents().inEnglish();
	}

}
