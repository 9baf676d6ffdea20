package dev.pghaadvisor.web.wizard;

import dev.pghaadvisor.advice.Demo;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.web.input.Draft;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.FormValues;
import dev.pghaadvisor.web.input.GivenAnswers;
import dev.pghaadvisor.web.input.Resume;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;

/** Offers the laptop demo, which needs no hosts. */
@Controller
class DemoController {

	private static final String ROUTE = "/advice/demo";

	private final Drafts drafts;

	private final AdvicePage page;

	DemoController(Drafts drafts, AdvicePage page) {
		this.drafts = drafts;
		this.page = page;
	}

	@GetMapping(ROUTE)
	String ofLink(FormValues query, Model model, HttpServletResponse response) {
		return show(this.drafts.ofLink(query), model, response);
	}

	@PostMapping(path = ROUTE, consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
	String withHosts(FormValues form, Model model, HttpServletResponse response) {
		AdvicePage.posted(ROUTE, model);
		return show(this.drafts.ofForm(form), model, response);
	}

	private String show(Draft draft, Model model, HttpServletResponse response) {
		ClusterPlan plan = draft.recommendation().plan();
		if (plan == null) {
			return "redirect:" + GivenAnswers.link("/advice", draft.parameters());
		}
		WizardController.remember(response);
		this.page.fill(Resume.at(ROUTE, draft), Recommendation::withoutAlternatives, model);
		model.addAttribute("demo", new Demo(plan));
		return "demo";
	}

}
