package dev.pghaadvisor.web.files;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.fit.FactsCode;
import dev.pghaadvisor.plan.inventory.AskedCluster;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.inventory.StatedSize;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.questionnaire.InvalidAnswersException;
import dev.pghaadvisor.request.RequestVersion;
import dev.pghaadvisor.web.input.AssumptionForm;
import dev.pghaadvisor.web.input.Draft;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.FormValues;
import dev.pghaadvisor.web.input.GivenAnswers;
import dev.pghaadvisor.web.server.ErrorPages;
import dev.pghaadvisor.web.server.FilesParameter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;

/**
 * Previews the files for a set of answers, with the example inventory. Nothing is stored.
 */
@Controller
class FilesController {

	/** Parameters that pages add to file links. */
	private static final Set<String> BESIDE_ANSWERS = Set.of(FilesPage.BESIDE, FilesParameter.NAME);

	private final Advisor advisor;

	private final Downloads downloads;

	private final Drafts drafts;

	FilesController(Advisor advisor, Downloads downloads, Drafts drafts) {
		this.drafts = drafts;
		this.advisor = advisor;
		this.downloads = downloads;
	}

	@ModelAttribute
	void noIndex(HttpServletResponse response) {
		response.setHeader("X-Robots-Tag", "noindex, nofollow");
	}

	/**
	 * If any answer is invalid, redirects to the recommendation page, which explains the
	 * errors.
	 */
	@GetMapping({ "/advice/files", "/advice/files/{*path}" })
	String page(@PathVariable(required = false) @Nullable String path, FormValues query, Model model,
			HttpServletRequest request) {
		Map<String, String> all = query.without(BESIDE_ANSWERS::contains).toMap();
		String back = GivenAnswers.link("/advice", all);
		GivenAnswers given = GivenAnswers.of(this.advisor.questionnaire(),
				query.without(FilesController::isBesideAnswers));
		Draft draft = this.drafts.ofLink(given, query);
		Recommendation recommendation = draft.recommendation();
		if (!given.replaced().isEmpty() || !recommendation.hasBundle()) {
			return "redirect:" + back;
		}
		model.addAttribute("back", back);
		model.addAttribute("next", GivenAnswers.link("/advice/hosts", all));
		BundleKind kind = FilesParameter.of(request);
		String page = FilesPage.show(this.downloads.files(this.downloads.inZip(recommendation, kind)), path,
				query.first(FilesPage.BESIDE),
				new FileLinks("/advice/files/", "/advice/raw/", FilesPage.query(all, kind)), model);
		FilesPage.addDraft(draft, all, kind, model);
		return page;
	}

	@GetMapping("/advice/raw/{*path}")
	ResponseEntity<byte[]> raw(@PathVariable String path, FormValues query, HttpServletRequest request) {
		Recommendation recommendation = this.downloads.inZip(recommendation(query), FilesParameter.of(request));
		return Downloads.text(this.downloads.files(recommendation), path);
	}

	@GetMapping("/advice/bundle.zip")
	ResponseEntity<byte[]> zip(FormValues query, HttpServletRequest request) {

		return this.downloads.zip(recommendation(query), request);
	}

	/** Rejects invalid answers so that a download never silently uses defaults. */
	private Recommendation recommendation(FormValues query) {
		Map<String, String> answers = query.without(FilesController::isBesideAnswers).toMap();
		if (!this.advisor.questionnaire().asks(RequestVersion.KEY)
				&& !RequestVersion.isValid(answers.remove(RequestVersion.KEY))) {
			throw new InvalidAnswersException(List.of(RequestVersion.UNKNOWN));
		}
		Map<String, String> built = new LinkedHashMap<>(AskedCluster.read(InventoryRequest.of(answers)).toMap());
		answers.keySet().removeAll(built.keySet());
		Optional.ofNullable(answers.remove(StatedSize.FIELD)).ifPresent((size) -> built.put(StatedSize.FIELD, size));
		return AssumptionForm.applied(this.advisor, this.advisor.consult(answers, built), query);
	}

	@ExceptionHandler
	void unknown(InvalidAnswersException ex, HttpServletRequest request, HttpServletResponse response)
			throws IOException {
		ErrorPages.send(ex.errors(), request, response);
	}

	@ExceptionHandler
	void unknown(InvalidInventoryException ex, HttpServletRequest request, HttpServletResponse response)
			throws IOException {
		ErrorPages.send(ex.errors(), request, response);
	}

	private static boolean isBesideAnswers(String name) {
		return BESIDE_ANSWERS.contains(name) || name.startsWith("assume-") || name.equals(FactsCode.PARAMETER);
	}

}
