package dev.pghaadvisor.web.wizard;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.plan.inventory.StatedSize;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.questionnaire.Section;
import dev.pghaadvisor.report.change.Consequence;
import dev.pghaadvisor.report.change.FileChange;
import dev.pghaadvisor.review.FactsCode;
import dev.pghaadvisor.review.Fit;
import dev.pghaadvisor.web.input.AssumptionForm;
import dev.pghaadvisor.web.input.CarriedOver;
import dev.pghaadvisor.web.input.Draft;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.GivenAnswers;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * Asks the questions and shows the recommendation. The query string contains the answers.
 */
@Controller
class WizardController {

	/** The answers for a user who starts the wizard. */
	private static final MultiValueMap<String, String> FRESH = MultiValueMap
		.fromSingleValue(Map.of(Derive.KEY, Derive.ALL.id()));

	/**
	 * Sent by buttons that prefer a page with a URL, which can be reloaded and
	 * bookmarked.
	 */
	private static final String TO_LINK = "toLink";

	private final Advisor advisor;

	private final AdvicePage page;

	private final Drafts drafts;

	private final HostsPage hosts;

	WizardController(Advisor advisor, AdvicePage page, Drafts drafts, HostsPage hosts) {
		this.drafts = drafts;
		this.hosts = hosts;
		this.advisor = advisor;

		this.page = page;

	}

	@GetMapping("/advisor")
	String questions(@RequestParam MultiValueMap<String, String> query, Model model, HttpServletResponse response) {
		Questionnaire questionnaire = this.advisor.questionnaire();
		GivenAnswers given = GivenAnswers.of(questionnaire, isFresh(query) ? FRESH : AssumptionForm.without(query));
		String step = step(questionnaire, query);
		LiveRequest.vary(response);
		if (!given.canonical() && given.replaced().isEmpty()) {
			return "redirect:" + link(given, step, AssumptionForm.of(null, query));
		}
		remember(response);
		return questions(this.drafts.ofLink(given, query), query, model);
	}

	/**
	 * Shows the questions and carries the user's hosts along, which must stay out of
	 * links.
	 */
	@PostMapping(path = "/advisor", consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String questionsWithHosts(@RequestParam MultiValueMap<String, String> typed, Model model,
			HttpServletResponse response) {
		remember(response);
		model.addAttribute("resendTo", "/advisor");
		Draft draft = this.drafts.ofForm(typed);
		model.addAttribute("kept", draft.besideLink());
		return questions(draft, typed, model);
	}

	private String questions(Draft soFar, MultiValueMap<String, String> query, Model model) {
		show(soFar, query, Recommendation::withoutAlternatives, model);
		String step = step(this.advisor.questionnaire(), query);
		GivenAnswers suggested = soFar.suggested();
		model.addAttribute("sections", this.advisor.questionnaire().sections());
		model.addAttribute("step", step);
		model.addAttribute("typedSize", query.getFirst(StatedSize.FIELD));
		model.addAttribute("deciding", this.advisor.deciding());
		model.addAttribute("topics", Topic.all(suggested));
		model.addAttribute("views",
				QuestionView.all(suggested).collect(Collectors.toMap((view) -> view.question().id(), (view) -> view)));
		model.addAttribute("others", others(soFar.given(), step, soFar.assumptions()));
		return "advisor";
	}

	/** Returns whether the user is starting without any answers. */
	private static boolean isFresh(MultiValueMap<String, String> query) {
		return query.keySet().stream().allMatch(GivenAnswers.STEP::equals);
	}

	/** Returns only the parts of the questionnaire that an answer changes. */
	@GetMapping(path = "/advisor", headers = { LiveRequest.HEADER, "!" + LiveRequest.HISTORY_HEADER })
	String live(@RequestParam MultiValueMap<String, String> query,
			@RequestHeader(name = LiveRequest.SHOWN_HEADER, defaultValue = "") String shown, Model model,
			HttpServletResponse response) {
		Questionnaire questionnaire = this.advisor.questionnaire();
		GivenAnswers given = GivenAnswers.of(questionnaire, AssumptionForm.without(query));
		return live(this.drafts.ofLink(given, query), query, shown, model, response);
	}

	@PostMapping(path = "/advisor", headers = LiveRequest.HEADER,
			consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String liveWithHosts(@RequestParam MultiValueMap<String, String> typed,
			@RequestHeader(name = LiveRequest.SHOWN_HEADER, defaultValue = "") String shown, Model model,
			HttpServletResponse response) {
		return live(this.drafts.ofForm(typed), typed, shown, model, response);
	}

	private String live(Draft soFar, MultiValueMap<String, String> query, String shown, Model model,
			HttpServletResponse response) {
		Questionnaire questionnaire = this.advisor.questionnaire();
		GivenAnswers given = soFar.given();
		show(soFar, query, Recommendation::withoutAlternatives, model);
		LiveRequest.before(questionnaire, shown)
			.map((before) -> GivenAnswers.parameters(shown).filter(WizardController::isFresh).isPresent()
					&& given.answers().derive() == Derive.ALL ? GivenAnswers.of(questionnaire, FRESH) : before)
			.ifPresent((before) -> changed(before, soFar, query, model));
		LiveRequest.vary(response);
		LiveRequest.address(response, shown, link(given, step(questionnaire, query), soFar.assumptions()));
		GivenAnswers suggested = soFar.suggested();
		model.addAttribute("lines",
				QuestionView.all(suggested)
					.filter((view) -> step(questionnaire, query).isEmpty()
							&& (view.prompt().isAt(Prompt.Place.FOLLOW_UP) || view.prompt().isAt(Prompt.Place.DETAIL)))
					.toList());
		model.addAttribute("suggestions",
				QuestionView.all(suggested)
					.filter((view) -> !view.origin().isEmpty()
							&& !(step(questionnaire, query).isEmpty() && view.prompt().isAt(Prompt.Place.HOSTS)))
					.toList());
		return "questions :: live";
	}

	private void changed(GivenAnswers before, Draft now, MultiValueMap<String, String> typed, Model model) {
		Recommendation then = this.drafts.withAnswers(before, typed).recommendation();
		Consequence.between(then.evaluation(), now.recommendation().evaluation()).ifPresent((consequence) -> {
			model.addAttribute("consequence", consequence);
			List<FileChange> files = consequence.files();
			// Don't list every file as new if there were no files before.
			if (files.stream().anyMatch((file) -> file.presence() == FileChange.Presence.CHANGED)) {
				model.addAttribute("changedFiles", ChangedFiles.of(files, before.forFiles(), now.forFiles()));
			}
		});
	}

	@GetMapping("/advice")
	String advice(@RequestParam MultiValueMap<String, String> query, Model model, HttpServletResponse response) {
		GivenAnswers given = GivenAnswers.of(this.advisor.questionnaire(), AssumptionForm.without(query));
		if (!given.canonical() && given.replaced().isEmpty() && AssumptionForm.of(null, query).carried().isEmpty()) {
			// Only assumptions need a plan to find the shortest link.
			return "redirect:" + GivenAnswers.link("/advice", given.carried());
		}
		Draft soFar = soFar(given, query, UnaryOperator.identity(), model);
		AssumptionForm assumptions = soFar.assumptions();
		if (!assumptions.wrong().isEmpty()) {
			response.setStatus(HttpStatus.BAD_REQUEST.value());
		}
		else if (!(given.canonical() && assumptions.canonical()) && given.replaced().isEmpty()) {
			return "redirect:" + GivenAnswers.link("/advice", all(given, assumptions));
		}

		if (given.hasEarlierDefaults()) {
			Map<String, String> today = all(given, assumptions);
			today.put(Derive.KEY, Derive.ALL.id());
			model.addAttribute("todaysDefaults", GivenAnswers.link("/advice", today));
		}
		remember(response);
		return "advice";
	}

	@GetMapping("/advice/details")
	String details(@RequestParam MultiValueMap<String, String> query, Model model) {
		soFar(GivenAnswers.of(this.advisor.questionnaire(), AssumptionForm.without(query)), query,
				UnaryOperator.identity(), model);
		return "advice-details";
	}

	/** The details for typed hosts, which must stay out of links. */
	@PostMapping(path = "/advice/details", consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String detailsWithHosts(@RequestParam MultiValueMap<String, String> typed, Model model,
			HttpServletResponse response) {
		remember(response);
		AdvicePage.posted("/advice/details", model);
		this.page.fill(this.drafts.ofForm(typed), UnaryOperator.identity(), model);
		return "advice-details";
	}

	/**
	 * Allows private caching, because Firefox clears the form when the user goes back to
	 * a no-store page.
	 */
	static void remember(HttpServletResponse response) {
		response.setHeader(HttpHeaders.CACHE_CONTROL, "no-cache, private");
	}

	/**
	 * Shows the recommendation for typed hosts, unless their form needs attention.
	 */
	@PostMapping(path = "/advice", consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String adviceAgain(@RequestParam MultiValueMap<String, String> typed, Model model, HttpServletResponse response) {
		remember(response);
		Draft draft = this.drafts.ofForm(typed);
		if (this.hosts.needsLook(draft)) {
			return this.hosts.show(draft, model);
		}
		if (typed.containsKey(TO_LINK) && draft.fitsInLink() && draft.isReady()) {
			return "redirect:" + GivenAnswers.link("/advice", draft.parameters());
		}
		AdvicePage.posted("/advice", model);
		this.page.fill(draft, UnaryOperator.identity(), model);
		model.addAttribute("carriedOver", CarriedOver.in(draft));
		return "advice";
	}

	private Draft soFar(GivenAnswers given, MultiValueMap<String, String> query, UnaryOperator<Recommendation> part,
			Model model) {
		Draft draft = this.drafts.ofLink(given, query);
		show(draft, query, part, model);
		return draft;
	}

	private void show(Draft draft, MultiValueMap<String, String> query, UnaryOperator<Recommendation> part,
			Model model) {
		Recommendation recommendation = draft.recommendation();
		this.page.fill(draft, part, model);
		// Rendered on demand, because only the side panel shows it.
		Supplier<List<ChangedFiles.Line>> config = () -> ChangedFiles.unchanged(recommendation, draft.forFiles());
		model.addAttribute("config", config);
		model.addAttribute("summary", recommendation.summary());
		model.addAttribute("fit", Fit.of(query.getFirst(FactsCode.PARAMETER), recommendation));
	}

	private static Map<String, String> all(GivenAnswers given, AssumptionForm assumptions) {
		Map<String, String> all = new LinkedHashMap<>(given.carried());
		all.putAll(assumptions.carried());
		return all;
	}

	/** The section to open in the full questionnaire, or empty for the short wizard. */
	private static String step(Questionnaire questionnaire, MultiValueMap<String, String> query) {
		String id = query.getFirst(GivenAnswers.STEP);
		return (id == null) ? ""
				: questionnaire.sections().stream().map(Section::id).filter(id::equals).findFirst().orElse("all");
	}

	/** Values without an input on this page are passed along as hidden fields. */
	private static Map<String, String> others(GivenAnswers given, String step, AssumptionForm assumptions) {
		Map<String, String> others = all(given, assumptions);
		others.putIfAbsent(Derive.KEY, Derive.NONE.id());
		others.remove(StatedSize.FIELD);
		given.answers()
			.questionnaire()
			.prompts()
			.stream()
			.filter((prompt) -> !step.isEmpty() || !prompt.isAt(Prompt.Place.HOSTS))
			.forEach((prompt) -> others.remove(prompt.question()));
		return others;
	}

	private static String link(GivenAnswers given, String step, AssumptionForm assumptions) {
		Map<String, String> query = new LinkedHashMap<>();
		if (!step.isEmpty()) {
			query.put(GivenAnswers.STEP, step);
		}
		query.putAll(all(given, assumptions));
		if (all(given, assumptions).isEmpty()) {
			query.put(Derive.KEY, Derive.NONE.id());
		}
		return GivenAnswers.link("/advisor", query);
	}

}
