package dev.pghaadvisor.report;

import dev.pghaadvisor.advice.Advisor;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.spring6.SpringTemplateEngine;
import org.thymeleaf.templateresolver.ClassLoaderTemplateResolver;

/** Report writers for tests that don't start the application. */
public final class ReportWriters {

	/** Renders pages in English, as Spring Boot's engine does. */
	static final ITemplateEngine PAGES = pages();

	private ReportWriters() {
	}

	private static ITemplateEngine pages() {
		ClassLoaderTemplateResolver templates = new ClassLoaderTemplateResolver();
		templates.setPrefix("templates/");
		templates.setSuffix(".html");
		SpringTemplateEngine engine = new SpringTemplateEngine();
		engine.setTemplateResolver(templates);
		engine.setEnableSpringELCompiler(true);
		return engine;
	}

	public static ReportWriter of(Advisor advisor) {
		return new ReportWriter(advisor, PAGES);
	}

}
