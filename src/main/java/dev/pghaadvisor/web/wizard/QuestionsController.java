package dev.pghaadvisor.web.wizard;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Predicate;
import java.util.function.Supplier;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Summary;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.StatedSize;
import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.report.change.Consequence;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.input.AssumptionForm;
import dev.pghaadvisor.web.input.Draft;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.FormValues;
import dev.pghaadvisor.web.input.GivenAnswers;
import dev.pghaadvisor.web.input.Resume;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;

/**
 * Asks the questions, one topic at a time, beside a live panel. Requests with hosts are
 * posts, because hosts must stay out of links.
 */
@Controller
class QuestionsController {

	private static final String ROUTE = "/advisor";

	/** The header with which htmx asks for the panel only. */
	private static final String LIVE = "HX-Request";

	/** The browser's URL has the previous answers, so no session is needed. */
	private static final String SHOWN = "HX-Current-URL";

	private final Advisor advisor;

	private final Questionnaire questionnaire;

	private final AdvicePage page;

	private final Drafts drafts;

	QuestionsController(Advisor advisor, AdvicePage page, Drafts drafts) {
		this.advisor = advisor;
		this.questionnaire = advisor.questionnaire();
		this.page = page;
		this.drafts = drafts;
	}

	/** The same URL returns either a page or a fragment. */
	@ModelAttribute
	void vary(HttpServletResponse response) {
		response.addHeader(HttpHeaders.VARY, LIVE);
	}

	@GetMapping(ROUTE)
	String questions(FormValues query, Model model, HttpServletResponse response) {
		GivenAnswers given = GivenAnswers.of(this.questionnaire, AssumptionForm.without(query));
		if (!given.canonical() && given.replaced().isEmpty()) {
			return "redirect:" + link(given, step(query, given), AssumptionForm.of(null, query));
		}
		return show(this.drafts.ofLink(given, query), query, model, response);
	}

	@PostMapping(path = ROUTE, consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String questionsWithHosts(FormValues typed, Model model, HttpServletResponse response) {
		Draft draft = this.drafts.ofForm(typed);
		if (typed.has(Resume.FIELD) && draft.fitsInLink() && draft.isReady()) {
			return "redirect:" + link(draft.given(), step(typed, draft.given()), draft.assumptions());
		}
		model.addAttribute("resendTo", ROUTE);
		model.addAttribute("kept", draft.besideLink());
		return show(draft, typed, model, response);
	}

	private String show(Draft draft, FormValues typed, Model model, HttpServletResponse response) {
		WizardController.remember(response);
		fill(draft, typed, model);
		model.addAttribute("typedSize", typed.first(StatedSize.FIELD));
		model.addAttribute("deciding", this.advisor.deciding());
		return "advisor";
	}

	/** Returns only the parts of the questionnaire that an answer changes. */
	@GetMapping(path = ROUTE, headers = LIVE)
	String live(FormValues query, @RequestHeader(name = SHOWN, defaultValue = "") String shown, Model model,
			HttpServletResponse response) {
		return update(() -> this.drafts.ofLink(query), query, shown, model, response);
	}

	@PostMapping(path = ROUTE, headers = LIVE, consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String liveWithHosts(FormValues typed, @RequestHeader(name = SHOWN, defaultValue = "") String shown, Model model,
			HttpServletResponse response) {
		return update(() -> this.drafts.ofForm(typed), typed, shown, model, response);
	}

	private String update(Supplier<Draft> now, FormValues typed, String shown, Model model,
			HttpServletResponse response) {
		// Planning is most of an update's work, so a free core takes the previous
		// answers.
		ForkJoinTask<Optional<Draft>> previous = ForkJoinTask.adapt(() -> before(shown, typed)).fork();
		Draft draft = now.get();
		Optional<Draft> before = previous.join();
		// An answer adds no history entry, because Back keeps the newest answers.
		response.setHeader("HX-Replace-Url", fill(draft, typed, model).address());
		before.flatMap(
				(then) -> Consequence.between(then.recommendation().evaluation(), draft.recommendation().evaluation()))
			.ifPresent((consequence) -> model.addAttribute("consequence", consequence));
		return "questions :: live";
	}

	/** The draft that the page shows until this update arrives. */
	private Optional<Draft> before(String shown, FormValues typed) {
		if (shown.isEmpty()) {
			return Optional.empty();
		}
		return Optional.of(this.drafts.withAnswers(GivenAnswers.ofAddress(this.questionnaire, shown), typed));
	}

	private Resume fill(Draft draft, FormValues typed, Model model) {
		Step step = step(typed, draft.suggested());
		Resume resume = new Resume(ROUTE, link(draft.given(), step, draft.assumptions()), draft);
		this.page.fill(resume, Recommendation::withoutAlternatives, model);
		model.addAttribute("step", step);
		model.addAttribute("others", others(draft, step));
		ClusterPlan plan = draft.recommendation().plan();
		model.addAttribute("machines", (plan != null) ? Summary.machines(plan) : null);
		model.addAttribute("assumedGb", draft.recommendation().advice().answers().get(DatabaseSize.CHOICE).gigabytes());
		Message sizeError = GivenAnswers.sizeError(typed);
		model.addAttribute("sizeError", sizeError);
		model.addAttribute("replaced",
				draft.given().replaced().stream().filter(Predicate.not(sizeError::equals)).toList());
		return resume;
	}

	/** A button's step comes before the form's own. */
	private static Step step(FormValues typed, GivenAnswers given) {
		Step step = Step.of(typed.first(GivenAnswers.STEP), given);
		return GivenAnswers.sizeError(typed).isEmpty() ? step : step.withSizeField();
	}

	/** Values without an input on this page are passed along as hidden fields. */
	private static Map<String, String> others(Draft draft, Step step) {
		Map<String, String> others = draft.parameters();
		if (step.hasSizeField()) {
			others.remove(StatedSize.FIELD);
		}
		step.questions().forEach((view) -> others.remove(view.question().id()));
		return others;
	}

	private static String link(GivenAnswers given, Step step, AssumptionForm assumptions) {
		Map<String, String> query = new LinkedHashMap<>(
				step.isFirst() ? Map.of() : Map.of(GivenAnswers.STEP, step.id()));
		query.putAll(given.carried());
		query.putAll(assumptions.carried());
		return GivenAnswers.link(ROUTE, query);
	}

}
