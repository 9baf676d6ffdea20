package dev.pghaadvisor.web.wizard;

import java.util.function.UnaryOperator;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.report.change.Consequence;
import dev.pghaadvisor.web.input.AssumptionForm;
import dev.pghaadvisor.web.input.CarriedOver;
import dev.pghaadvisor.web.input.Draft;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.FormValues;
import dev.pghaadvisor.web.input.GivenAnswers;
import dev.pghaadvisor.web.input.HostTable;
import dev.pghaadvisor.web.input.Resume;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;

/** The second step, which shows the recommendation and its details. */
@Controller
class WizardController {

	private static final String ROUTE = "/advice";

	private static final String DETAILS = "/advice/details";

	/**
	 * Sent by buttons that prefer a page with a URL, which can be reloaded and
	 * bookmarked.
	 */
	private static final String TO_LINK = "toLink";

	/** That page keeps a mistyped size in its field, with the error. */
	private static final String BACK_TO_QUESTIONS = "forward:/advisor";

	private final Questionnaire questionnaire;

	private final AdvicePage page;

	private final Drafts drafts;

	private final HostsPage hosts;

	WizardController(Advisor advisor, AdvicePage page, Drafts drafts, HostsPage hosts) {
		this.questionnaire = advisor.questionnaire();
		this.page = page;
		this.drafts = drafts;
		this.hosts = hosts;
	}

	@GetMapping(ROUTE)
	String advice(FormValues query, Model model, HttpServletResponse response) {
		if (hasWrongSize(query)) {
			return BACK_TO_QUESTIONS;
		}
		GivenAnswers given = GivenAnswers.of(this.questionnaire, AssumptionForm.without(query));
		if (!given.canonical() && given.replaced().isEmpty() && AssumptionForm.of(null, query).carried().isEmpty()) {
			// Only assumptions need a plan to find the shortest link.
			return "redirect:" + GivenAnswers.link(ROUTE, given.carried());
		}
		Draft draft = this.drafts.ofLink(given, query);
		if (!draft.assumptions().wrong().isEmpty()) {
			response.setStatus(HttpStatus.BAD_REQUEST.value());
		}
		else if (!(given.canonical() && draft.assumptions().canonical()) && given.replaced().isEmpty()) {
			return "redirect:" + GivenAnswers.link(ROUTE, draft.parameters());
		}
		remember(response);
		this.page.fill(Resume.at(ROUTE, draft), UnaryOperator.identity(), model);
		return "advice";
	}

	/**
	 * Shows the recommendation for typed hosts. Only the hosts form itself can hold the
	 * user back.
	 */
	@PostMapping(path = ROUTE, consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String adviceAgain(FormValues typed, Model model, HttpServletResponse response) {
		if (HostTable.isPassedOn(typed) && hasWrongSize(typed)) {
			return BACK_TO_QUESTIONS;
		}
		remember(response);
		Draft draft = this.drafts.ofForm(typed);
		this.drafts.beforeOffer(typed).ifPresent((before) -> {
			model.addAttribute("taken",
					Consequence.of(before.recommendation().evaluation(), draft.recommendation().evaluation()));
			model.addAttribute("undo", before.fields());
		});
		boolean resumed = typed.has(Resume.FIELD);
		if (!resumed && !HostTable.isPassedOn(typed) && this.hosts.needsLook(draft)) {
			return this.hosts.show(draft, model);
		}
		if ((resumed || typed.has(TO_LINK)) && draft.fitsInLink() && draft.isReady()) {
			return "redirect:" + GivenAnswers.link(ROUTE, draft.parameters());
		}
		AdvicePage.posted(ROUTE, model);
		this.page.fill(Resume.at(ROUTE, draft), UnaryOperator.identity(), model);
		model.addAttribute("carriedOver", CarriedOver.in(draft));
		return "advice";
	}

	@GetMapping(DETAILS)
	String details(FormValues query, Model model, HttpServletResponse response) {
		Draft draft = this.drafts.ofLink(query);
		if (!draft.assumptions().wrong().isEmpty()) {
			response.setStatus(HttpStatus.BAD_REQUEST.value());
		}
		this.page.fill(Resume.at(DETAILS, draft), UnaryOperator.identity(), model);
		return "advice-details";
	}

	/** The details for typed hosts, which must stay out of links. */
	@PostMapping(path = DETAILS, consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String detailsWithHosts(FormValues typed, Model model, HttpServletResponse response) {
		remember(response);
		AdvicePage.posted(DETAILS, model);
		this.page.fill(Resume.at(DETAILS, this.drafts.ofForm(typed)), UnaryOperator.identity(), model);
		return "advice-details";
	}

	private static boolean hasWrongSize(FormValues typed) {
		return !GivenAnswers.sizeError(typed).isEmpty();
	}

	/**
	 * Allows private caching, because Firefox clears the form when the user goes back to
	 * a no-store page.
	 */
	static void remember(HttpServletResponse response) {
		response.setHeader(HttpHeaders.CACHE_CONTROL, "no-cache, private");
	}

}
