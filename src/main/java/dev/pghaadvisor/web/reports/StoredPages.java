package dev.pghaadvisor.web.reports;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.report.document.Documents;
import dev.pghaadvisor.report.document.SharedPages;
import dev.pghaadvisor.store.Reports;
import dev.pghaadvisor.store.StoredFiles;
import dev.pghaadvisor.store.StoredReport;
import dev.pghaadvisor.web.files.MarkdownPage;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.context.Context;

import org.springframework.stereotype.Component;

/**
 * Finds a report's pages. An older report has none of its own, so it shows the documents
 * in its zip, and what those lack from its JSON.
 */
@Component
class StoredPages {

	private static final String ZIP_DETAILS = "report-details.md";

	private final Reports reports;

	private final ITemplateEngine engine;

	StoredPages(Reports reports, ITemplateEngine engine) {
		this.reports = reports;
		this.engine = engine;
	}

	/** The report as a file that needs no other. */
	String document(StoredReport report, Locale language) {
		return own(report, language, SharedPages.REPORT).or(() -> this.reports.files(report).text("report.html"))
			.orElseGet(() -> plain(report, Map.of(), PlainTable.all(report.snapshot())));
	}

	/** In a zip, the report links to the file with its details. */
	StoredPage report(StoredReport report, Locale language) {
		return new StoredPage(document(report, language).replace("<a href=\"" + ZIP_DETAILS,
				"<a href=\"/r/" + report.token() + "/details"));
	}

	StoredPage details(StoredReport report, Locale language) {
		return new StoredPage(own(report, language, SharedPages.DETAILS).orElseGet(() -> detailsInZip(report)));
	}

	/** A language that was added later falls back to English. */
	private static Optional<String> own(StoredReport report, Locale language, String page) {
		return report.pages()
			.text(SharedPages.path(language, page))
			.or(() -> report.pages().text(SharedPages.path(Locale.ENGLISH, page)));
	}

	private String detailsInZip(StoredReport report) {
		StoredFiles files = this.reports.files(report);
		Map<String, String> documents = new LinkedHashMap<>();
		files.text(ZIP_DETAILS).ifPresent((text) -> documents.put("zip-details", MarkdownPage.withoutOwnLinks(text)));
		List<PlainTable> rest = documents.isEmpty() ? PlainTable.all(report.snapshot())
				: PlainTable.besideDetails(report.snapshot());
		files.text("CONNECT.md").ifPresent((text) -> documents.put("connect", MarkdownPage.withoutOwnLinks(text)));
		return plain(report, documents, rest);
	}

	private String plain(StoredReport report, Map<String, String> documents, List<PlainTable> tables) {
		Context context = Documents.styled(Locale.ENGLISH);
		context.setVariables(Map.of("stored", report, "documents", documents, "tables", tables));
		return this.engine.process("report/plain", context);
	}

}
