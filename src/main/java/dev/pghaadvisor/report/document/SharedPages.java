package dev.pghaadvisor.report.document;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import dev.pghaadvisor.report.view.ReportView;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.context.Context;

/**
 * Writes the pages that a share link shows. They have their own styles, and no script,
 * form or link to this site, so that they outlive today's templates and rules.
 *
 * @param engine renders a template in each of the languages
 */
public record SharedPages(ITemplateEngine engine, List<Locale> languages) {

	public static final String REPORT = "report.html";

	public static final String DETAILS = "details.html";

	public SharedPages {
		languages = List.copyOf(languages);
	}

	/** Where {@link #write} puts a page. */
	public static String path(Locale language, String page) {
		return language.getLanguage() + "/" + page;
	}

	/** Both pages in each language, by their paths. */
	public Map<String, String> write(ReportView view, Instant created) {
		Map<String, String> pages = new LinkedHashMap<>();
		for (Locale language : this.languages) {
			for (String page : List.of(REPORT, DETAILS)) {
				Context context = Documents.standalone(view, language, "");
				context.setVariable("created", created);
				context.setVariable("details", page.equals(DETAILS));
				pages.put(path(language, page), this.engine.process(Documents.STANDALONE, context));
			}
		}
		return pages;
	}

}
