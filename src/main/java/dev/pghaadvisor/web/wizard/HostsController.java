package dev.pghaadvisor.web.wizard;

import java.util.SortedMap;

import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.files.Downloads;
import dev.pghaadvisor.web.files.FileLinks;
import dev.pghaadvisor.web.files.FilesPage;
import dev.pghaadvisor.web.input.Draft;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.FormValues;
import dev.pghaadvisor.web.server.FilesParameter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;

/**
 * The third step and its buttons. They post the draft, because names and addresses must
 * stay out of links.
 */
@Controller
class HostsController {

	private final Drafts drafts;

	private final HostsPage page;

	private final Downloads downloads;

	HostsController(Drafts drafts, HostsPage page, Downloads downloads) {
		this.drafts = drafts;
		this.page = page;
		this.downloads = downloads;
	}

	@ModelAttribute
	void remember(HttpServletResponse response) {
		WizardController.remember(response);
	}

	@GetMapping(HostsPage.ROUTE)
	String start(FormValues query, Model model) {
		return this.page.show(this.drafts.ofLink(query), model);
	}

	@PostMapping(path = HostsPage.ROUTE, consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String update(FormValues form, Model model) {
		return this.page.show(this.drafts.ofForm(form), model);
	}

	/** Updates the preview while the user types. */
	@PostMapping(path = "/hosts/drawing", consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String preview(FormValues form, Model model) {
		model.addAttribute("preview", Preview.of(withDesign(form), this.drafts));
		return "preview :: live";
	}

	/**
	 * The file that the preview shows, to copy or to save, or else the form with its
	 * errors.
	 */
	@PostMapping(path = "/hosts/file", consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	Object previewedFile(FormValues form, Model model, HttpServletResponse response) {
		Draft draft = withDesign(form);
		return hasFiles(draft) ? Preview.of(draft, this.drafts).shown().download()
				: this.page.refuse(draft, model, response);
	}

	private Draft withDesign(FormValues form) {
		Draft draft = this.drafts.ofForm(form);
		if (!draft.recommendation().hasBundle()) {
			throw new ResponseStatusException(HttpStatus.BAD_REQUEST);
		}
		return draft;
	}

	/** Returns the zip, or the form with its errors. */
	@PostMapping(path = "/advice/bundle.zip", consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	Object zip(FormValues form, Model model, HttpServletRequest request, HttpServletResponse response) {
		Draft draft = this.drafts.ofForm(form);
		// The demo has its own addresses, so the form can be incomplete.
		boolean demo = FilesParameter.of(request) == BundleKind.DEMO && draft.given().replaced().isEmpty();
		// Without a script, the script zip's button is still there after a server is
		// marked.
		boolean refused = FilesParameter.of(request) == BundleKind.CONFIGS
				&& !ScriptZip.of(draft.recommendation()).refusal().equals(Message.NONE);
		return (demo || hasFiles(draft) && !refused) ? this.downloads.zip(draft.recommendation(), request)
				: this.page.refuse(draft, model, response);
	}

	@PostMapping(path = "/advice/raw", consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	Object raw(@RequestParam String path, FormValues form, Model model, HttpServletRequest request,
			HttpServletResponse response) {
		Draft draft = this.drafts.ofForm(form);
		if (!hasFiles(draft)) {
			return this.page.refuse(draft, model, response);
		}
		return Downloads.text(files(draft, FilesParameter.of(request)), path,
				form.has("download") ? ContentDisposition.attachment() : ContentDisposition.inline());
	}

	/** The path is a field, because it contains a host's name. */
	@PostMapping(path = "/advice/files", consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String viewer(FormValues form, Model model, HttpServletRequest request, HttpServletResponse response) {
		Draft draft = this.drafts.ofForm(form);
		if (!hasFiles(draft)) {
			return this.page.refuse(draft, model, response);
		}
		BundleKind kind = FilesParameter.of(request);
		String path = form.last("path");
		if (draft.fitsInLink() && !form.has("path")) {
			return "redirect:" + FilesPage.link(draft.parameters(), kind);
		}
		AdvicePage.posted("/advice/files", model);
		SortedMap<String, byte[]> files = files(draft, kind);
		// The other zip can lack the file, and its host can have been renamed since.
		String page = FilesPage.show(files, files.containsKey(path) ? path : null, form.first(FilesPage.BESIDE),
				FileLinks.NONE, model);
		FilesPage.addDraft(draft, draft.parameters(), kind, model);
		return page;
	}

	private SortedMap<String, byte[]> files(Draft draft, BundleKind kind) {
		return this.downloads.files(this.downloads.inZip(draft.recommendation(), kind));
	}

	private static boolean hasFiles(Draft draft) {
		return draft.isReady() && draft.recommendation().hasBundle();
	}

}
