package dev.pghaadvisor.report.document;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import dev.pghaadvisor.report.view.ClusterChange;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.text.Medium;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.TextConversion;
import dev.pghaadvisor.text.Wording;
import org.apache.commons.io.function.Uncheck;
import org.springframework.core.io.ClassPathResource;
import org.thymeleaf.context.Context;
import org.thymeleaf.spring6.SpringTemplateEngine;
import org.thymeleaf.templateresolver.ClassLoaderTemplateResolver;

/**
 * Renders the report files for the bundle. The files don't depend on time or location, so
 * the output is reproducible.
 */
public final class Documents {

	static final String STANDALONE = "report/standalone";

	/** The site's stylesheet, so that downloaded reports look like the web pages. */
	private static final String CSS = Uncheck.get(
			() -> new ClassPathResource("static/css/report.css").getContentAsString(StandardCharsets.UTF_8),
			() -> "Cannot read the report stylesheet");

	/**
	 * The files are always in English and need no web application, so they have their own
	 * engine.
	 */
	private final SpringTemplateEngine pages = new SpringTemplateEngine();

	public Documents() {
		ClassLoaderTemplateResolver templates = new ClassLoaderTemplateResolver();
		templates.setPrefix("templates/");
		templates.setSuffix(".html");
		templates.setCharacterEncoding(StandardCharsets.UTF_8.name());
		this.pages.setTemplateResolver(templates);
		this.pages.setTemplateEngineMessageSource(Medium.PAGE.messages());
		Wording english = new Wording(Medium.PAGE, Locale.ENGLISH, (written) -> false);
		new TextConversion((value, context) -> english.of(value)).addTo(this.pages);
	}

	/** The variables of a page that has its styles in it. */
	public static Context styled(Locale language) {
		return new Context(language, Map.of("css", CSS));
	}

	static Context standalone(ReportView view, Locale language, String details) {
		Context context = styled(language);
		context.setVariables(Map.of("view", view, "brief", new Brief(view), "links", ReportLinks.inFile(details)));
		return context;
	}

	/**
	 * Renders a self-contained page without external scripts, styles or images.
	 * @param details whether the zip has report-details.md to link to
	 */
	public byte[] html(ReportView view, boolean details) {
		return this.pages.process(STANDALONE, standalone(view, Locale.ENGLISH, details ? "report-details.md" : ""))
			.getBytes(StandardCharsets.UTF_8);
	}

	public SharedPages inEnglish() {
		return new SharedPages(this.pages, List.of(Locale.ENGLISH));
	}

	/** A change to a running cluster as plain text. */
	public static String text(ClusterChange change) {
		return Markdown.render("change", change) + (change.diff().isEmpty() ? ""
				: "\n" + Message.of("change.changed-lines") + "\n\n" + change.diff() + "\n");
	}

	public byte[] decision(ReportView view) {
		return Markdown.render("adr", new DecisionRecord(view)).getBytes(StandardCharsets.UTF_8);
	}

	public byte[] details(ReportView view) {
		return Markdown.render("details", view).getBytes(StandardCharsets.UTF_8);
	}

	public byte[] markdown(ReportView view) {
		return Markdown.render("report", view).getBytes(StandardCharsets.UTF_8);
	}

}
