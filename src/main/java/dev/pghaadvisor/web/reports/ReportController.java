package dev.pghaadvisor.web.reports;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.earlier.EarlierAnswers;
import dev.pghaadvisor.advice.earlier.WrittenAnswers;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.store.Reports;
import dev.pghaadvisor.store.StoredFiles;
import dev.pghaadvisor.store.StoredReport;
import dev.pghaadvisor.text.Release;
import dev.pghaadvisor.web.files.Downloads;
import dev.pghaadvisor.web.files.FileLinks;
import dev.pghaadvisor.web.files.FilesPage;
import dev.pghaadvisor.web.input.GivenAnswers;
import dev.pghaadvisor.web.input.TypedCoverPage;
import dev.pghaadvisor.web.server.ContentPolicy;
import dev.pghaadvisor.web.server.FilesParameter;
import dev.pghaadvisor.web.server.WebProperties;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.CookieValue;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;

/** Shows a stored report and its files to anyone with the link. */
@Controller
class ReportController {

	private final Advisor advisor;

	private final ReportWriter writer;

	private final Reports reports;

	private final StoredPages pages;

	private final TodaysClusters today;

	private final WebProperties properties;

	ReportController(Advisor advisor, ReportWriter writer, Reports reports, StoredPages pages, TodaysClusters today,
			WebProperties properties) {
		this.today = today;
		this.advisor = advisor;
		this.writer = writer;
		this.reports = reports;
		this.pages = pages;
		this.properties = properties;
	}

	@ModelAttribute
	void noIndex(HttpServletResponse response) {
		response.setHeader("X-Robots-Tag", "noindex, nofollow");
	}

	@GetMapping("/r/{token}")
	String report(@PathVariable String token,
			@CookieValue(name = ReportFormController.DELETION_COOKIE, required = false) @Nullable String deletion,
			Locale language, Model model, HttpServletResponse response) {
		StoredReport report = FoundReport.of(this.reports.find(token));
		model.addAttribute("link", this.properties.link("/r/" + token));
		model.addAttribute("local", this.properties.local());
		model.addAttribute("mine", deletion != null);
		model.addAttribute("playbooks", hasPlaybooks(report));
		if (report.inventory() != null && !report.snapshot().hasExampleAddresses()) {
			model.addAttribute("subnets", report.inventory().get(InventoryFields.APPLICATION_CIDRS.id()));
		}
		addWaysOut(report, deletion != null, model);
		if (isOutdated(report)) {
			TodaysAdvice.of(new Revision(this.advisor, this.today, report), deletion != null)
				.ifPresent((today) -> model.addAttribute("today", today));
			model.addAttribute("otherRelease",
					report.hasFiles() && !report.generatorVersion().startsWith(Release.NAME + "-"));
		}
		return show(report, this.pages.report(report, language), model, response);
	}

	/** The other failures, the sizes and every setting's reason. */
	@GetMapping("/r/{token}/details")
	String details(@PathVariable String token, Locale language, Model model, HttpServletResponse response) {
		StoredReport report = FoundReport.of(this.reports.find(token));
		model.addAttribute("details", true);
		return show(report, this.pages.details(report, language), model, response);
	}

	private static String show(StoredReport report, StoredPage page, Model model, HttpServletResponse response) {
		response.setHeader(ContentPolicy.HEADER, ContentPolicy.allowing(page.styles()));
		model.addAttribute("stored", report);
		model.addAttribute("page", page);
		return "report";
	}

	private boolean isOutdated(StoredReport report) {
		return this.writer.isOutdated(report.rulesVersion(), report.generatorVersion());
	}

	/**
	 * Lets a page pass on everything that the report's author entered.
	 */
	private void addWaysOut(StoredReport report, boolean mine, Model model) {
		Revision revision = new Revision(this.advisor, this.today, report);
		Map<String, String> again = revision.fields(isOutdated(report));
		TypedCoverPage.revise(again, report.snapshot().cover(), report.created(), mine);
		model.addAttribute("again", again);
		if (report.inventory() != null) {
			EarlierAnswers recorded = revision.recorded();
			Map<String, String> answers = WrittenAnswers.withDefaults(this.advisor.ruleBook(), recorded.stated(),
					report.rulesVersion());
			model.addAttribute("running",
					JsonMapper.shared()
						.writeValueAsString(new TreeMap<>(Map.of("answers", answers, "inventory",
								recorded.inventory().fields(), FilesParameter.NAME, report.kind().id(), "rulesVersion",
								report.rulesVersion()))));
		}
	}

	/** RHEL's only zip has the shell script. */
	private static boolean hasPlaybooks(StoredReport report) {
		return report.kind() != BundleKind.CONFIGS && !report.answers().getOrDefault("platform", "").startsWith("rhel");
	}

	@GetMapping("/r/{token}/bundle.zip")
	ResponseEntity<byte[]> bundle(@PathVariable String token, HttpServletRequest request) {
		StoredReport report = FoundReport.of(this.reports.find(token));
		if (FilesParameter.of(request) == BundleKind.DEMO) {
			// Demos aren't stored.
			Map<String, String> query = new LinkedHashMap<>(new Revision(this.advisor, this.today, report).recorded()
				.spelledOut(this.advisor.ruleBook())
				.stated());
			query.putAll(report.snapshot().carried());
			query.put(FilesParameter.NAME, BundleKind.DEMO.id());
			return ResponseEntity.status(HttpStatus.SEE_OTHER)
				.header(HttpHeaders.LOCATION, GivenAnswers.link("/advice/bundle.zip", query))
				.build();
		}
		StoredFiles files = this.reports.files(report, FilesParameter.of(request));
		if (files.isEmpty()) {
			throw new ResponseStatusException(HttpStatus.NOT_FOUND);
		}
		return Downloads.attachment(files.fileName(), Downloads.ZIP).body(files.zip());
	}

	@GetMapping("/r/{token}/report.html")
	ResponseEntity<byte[]> document(@PathVariable String token, Locale language) {
		String page = this.pages.document(FoundReport.of(this.reports.find(token)), language);
		return Downloads.attachment("report.html", MediaType.TEXT_HTML).body(page.getBytes(StandardCharsets.UTF_8));
	}

	@GetMapping("/r/{token}/files/{*path}")
	ResponseEntity<byte[]> file(@PathVariable String token, @PathVariable String path) {
		StoredReport report = FoundReport.of(this.reports.find(token));
		return Downloads.text(this.reports.files(report).byPath(), path);
	}

	/** Shows a file alongside the reasons for its settings. */
	@GetMapping({ "/r/{token}/read", "/r/{token}/read/{*path}" })
	String read(@PathVariable String token, @PathVariable(required = false) @Nullable String path,
			@RequestParam(required = false) @Nullable String beside,
			@CookieValue(name = ReportFormController.DELETION_COOKIE, required = false) @Nullable String deletion,
			Model model) {
		StoredReport stored = FoundReport.of(this.reports.find(token));
		String report = "/r/" + token;
		model.addAttribute("back", report);
		addWaysOut(stored, deletion != null, model);
		return FilesPage.show(this.reports.files(stored).byPath(), path, beside,
				new FileLinks(report + "/read/", report + "/files/", ""), model);
	}

}
