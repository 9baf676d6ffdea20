package dev.pghaadvisor.web.wizard;

import dev.pghaadvisor.advice.SmallZip;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.files.Downloads;
import dev.pghaadvisor.web.files.FileLinks;
import dev.pghaadvisor.web.files.FilesPage;
import dev.pghaadvisor.web.input.Draft;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.GivenAnswers;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.CollectionUtils;
import org.springframework.util.MultiValueMap;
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
	String start(@RequestParam MultiValueMap<String, String> query, Model model) {
		return this.page.show(this.drafts.ofLink(query), model);
	}

	@PostMapping(path = HostsPage.ROUTE, consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String update(@RequestParam MultiValueMap<String, String> form, Model model) {
		return this.page.show(this.drafts.ofForm(form), model);
	}

	/** Updates the drawing and the preview while the user types. */
	@PostMapping(path = "/hosts/drawing", consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String drawing(@RequestParam MultiValueMap<String, String> form, Model model) {
		Draft draft = this.drafts.ofForm(form);
		if (!draft.recommendation().hasBundle()) {
			throw new ResponseStatusException(HttpStatus.BAD_REQUEST);
		}
		return this.page.show(draft, model) + " :: live";
	}

	/** Returns the zip, or the form with its errors. */
	@PostMapping(path = "/advice/bundle.zip", consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	Object zip(@RequestParam MultiValueMap<String, String> form, Model model, HttpServletRequest request,
			HttpServletResponse response) {
		Draft draft = this.drafts.ofForm(form);
		// The demo has its own addresses, so the form can be incomplete.
		boolean demo = Downloads.asksForDemo(request) && draft.given().replaced().isEmpty();
		// Without a script, the small zip's button is still there after a server is
		// marked.
		boolean refused = Downloads.asksForSmallZip(request)
				&& !SmallZip.of(draft.recommendation()).refusal().equals(Message.NONE);
		return (demo || hasFiles(draft) && !refused) ? this.downloads.zip(draft.recommendation(), request)
				: this.page.refuse(draft, model, response);
	}

	@PostMapping(path = "/advice/raw", consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	Object raw(@RequestParam String path, @RequestParam MultiValueMap<String, String> form, Model model,
			HttpServletResponse response) {
		Draft draft = this.drafts.ofForm(form);
		return hasFiles(draft) ? Downloads.text(this.downloads.files(draft.recommendation()), path)
				: this.page.refuse(draft, model, response);
	}

	/** The path is a field, because it contains a host's name. */
	@PostMapping(path = "/advice/files", consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String files(@RequestParam MultiValueMap<String, String> form, Model model, HttpServletResponse response) {
		Draft draft = this.drafts.ofForm(form);
		if (!hasFiles(draft)) {
			return this.page.refuse(draft, model, response);
		}
		if (draft.fitsInLink()) {
			return "redirect:" + GivenAnswers.link("/advice/files", draft.forFiles());
		}
		AdvicePage.posted("/advice/files", model);
		model.addAttribute("draft", draft);
		// A button comes after the field with the path that the page shows.
		String path = CollectionUtils.lastElement(form.get("path"));
		return FilesPage.show(this.downloads.files(draft.recommendation()), path, form.getFirst(FilesPage.BESIDE), null,
				FileLinks.NONE, model);
	}

	private static boolean hasFiles(Draft draft) {
		return draft.isReady() && draft.recommendation().hasBundle();
	}

}
