package dev.pghaadvisor.web.reports;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.SmallZip;
import dev.pghaadvisor.advice.earlier.EarlierAnswers;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.change.Reevaluation;
import dev.pghaadvisor.report.document.ReportLinks;
import dev.pghaadvisor.store.Reports;
import dev.pghaadvisor.store.StoredFiles;
import dev.pghaadvisor.store.StoredReport;
import dev.pghaadvisor.web.files.Downloads;
import dev.pghaadvisor.web.files.FileLinks;
import dev.pghaadvisor.web.files.FilesPage;
import dev.pghaadvisor.web.input.AssumptionForm;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.GivenAnswers;
import dev.pghaadvisor.web.input.TypedCoverPage;
import dev.pghaadvisor.web.server.FilesParameter;
import dev.pghaadvisor.web.server.WebProperties;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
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

	private final Drafts drafts;

	private final WebProperties properties;

	ReportController(Advisor advisor, ReportWriter writer, Reports reports, Drafts drafts, WebProperties properties) {
		this.drafts = drafts;
		this.advisor = advisor;
		this.writer = writer;
		this.reports = reports;
		this.properties = properties;
	}

	@ModelAttribute
	void noIndex(HttpServletResponse response) {
		response.setHeader("X-Robots-Tag", "noindex, nofollow");
	}

	@GetMapping("/r/{token}")
	String report(@PathVariable String token,
			@CookieValue(name = ReportFormController.DELETION_COOKIE, required = false) @Nullable String deletion,
			Model model) {
		StoredReport report = FoundReport.of(this.reports.find(token));
		model.addAllAttributes(this.writer.page(report.view()));
		model.addAttribute("token", token);
		model.addAttribute("link", this.properties.link("/r/" + token));
		model.addAttribute("local", this.properties.local());
		model.addAttribute("created", report.created());
		model.addAttribute("files", report.hasFiles());
		model.addAttribute("smallZip", report.smallZip());
		model.addAttribute("mine", deletion != null);
		model.addAttribute("playbooks", hasPlaybooks(report));
		if (report.inventory() != null) {
			model.addAttribute("subnets", report.inventory().get(InventoryFields.APPLICATION_CIDRS.id()));
		}
		addWaysOut(report, model);
		model.addAttribute("today",
				this.writer.isOutdated(report.rulesVersion(), report.generatorVersion()) ? Reevaluation.of(this.writer,
						this.reports.earlier(report),
						(today) -> AssumptionForm.applied(this.advisor,
								SmallZip.of(today).offered() ? this.advisor.withFiles(today, report.kind()) : today,
								MultiValueMap.fromSingleValue(report.entered())))
						: null);
		return "report";
	}

	/** The other failures, the sizes and every setting's reason. */
	@GetMapping("/r/{token}/details")
	String details(@PathVariable String token, Model model) {
		StoredReport report = FoundReport.of(this.reports.find(token));
		model.addAllAttributes(this.writer.page(report.view()));
		model.addAttribute("token", token);
		addWaysOut(report, model);
		return "details";
	}

	/**
	 * Lets each page of a report pass on everything that its author entered.
	 */
	private void addWaysOut(StoredReport report, Model model) {
		Revision revision = new Revision(this.advisor, this.drafts, report);
		Map<String, String> again = revision
			.fields(this.writer.isOutdated(report.rulesVersion(), report.generatorVersion()));
		MultiValueMap<String, String> form = MultiValueMap.fromSingleValue(again);
		Map<String, String> parameters = GivenAnswers.among(this.advisor.questionnaire(), form).carried();
		parameters.putAll(AssumptionForm.of(null, form).carried());
		model.addAttribute(GivenAnswers.CURRENT, parameters);
		again.putAll(TypedCoverPage.forRevision(report.view().sheet(), report.created()));
		model.addAttribute("again", again);
		if (report.inventory() != null) {
			EarlierAnswers recorded = revision.recorded();
			model.addAttribute("running",
					JsonMapper.shared()
						.writeValueAsString(new TreeMap<>(Map.of("answers", recorded.stated(), "inventory",
								recorded.inventory(), FilesParameter.NAME, report.kind().id(), "rulesVersion",
								report.rulesVersion()))));
		}
		Map<String, String> kept = new HashMap<>(parameters);
		kept.keySet().removeIf(this.advisor.questionnaire()::asks);
		model.addAttribute("links",
				new ReportLinks(true, false, kept, "/r/" + report.token() + "/details", revision::query));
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
			Map<String, String> query = report.view()
				.withSize(new Revision(this.advisor, this.drafts, report).recorded()
					.spelledOut(this.advisor.ruleBook())
					.stated());
			query.put(FilesParameter.NAME, BundleKind.DEMO.id());
			return ResponseEntity.status(HttpStatus.SEE_OTHER)
				.header(HttpHeaders.LOCATION, GivenAnswers.link("/advice/bundle.zip", query))
				.build();
		}
		StoredFiles files = this.reports.files(report, FilesParameter.of(request));
		if (files.isEmpty()) {
			throw new ResponseStatusException(HttpStatus.NOT_FOUND);
		}
		return download(files.zip(), new MediaType("application", "zip"), files.fileName());
	}

	@GetMapping("/r/{token}/report.html")
	ResponseEntity<byte[]> document(@PathVariable String token) {
		StoredReport report = FoundReport.of(this.reports.find(token));
		byte[] page = this.reports.files(report).byPath().get("report.html");
		return download((page != null) ? page : this.writer.html(report.view()), MediaType.TEXT_HTML, "report.html");
	}

	@GetMapping("/r/{token}/files/{*path}")
	ResponseEntity<byte[]> file(@PathVariable String token, @PathVariable String path) {
		return Downloads.text(files(token).byPath(), path);
	}

	/** Shows a file alongside the reasons for its settings. */
	@GetMapping({ "/r/{token}/read", "/r/{token}/read/{*path}" })
	String read(@PathVariable String token, @PathVariable(required = false) @Nullable String path,
			@RequestParam(required = false) @Nullable String beside, Model model) {
		StoredReport stored = FoundReport.of(this.reports.find(token));
		String report = "/r/" + token;
		model.addAttribute("back", report);
		addWaysOut(stored, model);
		return FilesPage.show(this.reports.files(stored).byPath(), path, beside,
				new FileLinks(report + "/read/", report + "/files/", ""), model);
	}

	private StoredFiles files(String token) {
		return this.reports.files(FoundReport.of(this.reports.find(token)));
	}

	private static ResponseEntity<byte[]> download(byte[] bytes, MediaType type, String name) {
		return ResponseEntity.ok()
			.contentType(type)
			.header(HttpHeaders.CONTENT_DISPOSITION, ContentDisposition.attachment().filename(name).build().toString())
			.body(bytes);
	}

}
