package dev.pghaadvisor.web.wizard;

import java.util.function.UnaryOperator;

import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.web.files.Downloads;
import dev.pghaadvisor.web.input.Draft;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.HostTable;
import dev.pghaadvisor.web.input.Resume;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/**
 * The third step, which takes the hosts, previews the configs and offers the downloads.
 */
@Component
public class HostsPage {

	static final String ROUTE = "/advice/hosts";

	private final AdvicePage advice;

	private final Downloads downloads;

	private final Drafts drafts;

	HostsPage(AdvicePage advice, Downloads downloads, Drafts drafts) {
		this.drafts = drafts;
		this.downloads = downloads;
		this.advice = advice;
	}

	/** Shows the form, in which an empty field is no error yet. */
	public String show(Draft draft, Model model) {
		return show(draft, false, model);
	}

	/** Shows why a draft that isn't ready gets neither files nor a link. */
	public String refuse(Draft draft, Model model, HttpServletResponse response) {
		boolean look = draft.table().needsLook();
		boolean outdated = !draft.given().replaced().isEmpty();
		if (outdated) {
			// The rules changed after the page was shown, so the result would differ from
			// it.
			model.addAttribute("store", "changed");
		}
		if (outdated || !look || !draft.table().questions().isEmpty()) {
			response.setStatus(HttpStatus.BAD_REQUEST.value());
		}
		return show(draft, !look, model);
	}

	/** Returns whether the user must correct or confirm something in the form. */
	boolean needsLook(Draft draft) {
		ClusterPlan plan = draft.recommendation().plan();
		return plan != null
				&& (draft.table().needsLook() || !draft.errors().isEmpty() && form(draft, plan, false).errors() > 0);
	}

	private String show(Draft draft, boolean submitted, Model model) {
		AdvicePage.posted(ROUTE, model);
		ClusterPlan plan = draft.recommendation().plan();
		if (plan == null) {
			this.advice.fill(Resume.at(ROUTE, draft), UnaryOperator.identity(), model);
			model.addAttribute("problems", FormReader.messages(draft.errors()));
			return "advice";
		}
		AdvicePage.fillDraft(Resume.at(ROUTE, draft), model);
		model.addAttribute("form", form(draft, plan, submitted));
		model.addAttribute("preview", Preview.of(draft, this.drafts));
		ScriptZip scriptZip = ScriptZip.of(draft.recommendation());
		model.addAttribute("scriptZip", scriptZip);
		model.addAttribute("zips", this.downloads.choices(draft.recommendation(), scriptZip));
		model.addAttribute("platform", plan.shape().platform());
		return "hosts";
	}

	private static InventoryForm form(Draft draft, ClusterPlan plan, boolean submitted) {
		HostTable table = draft.table();
		return InventoryForm.of(draft, plan,
				(error) -> submitted || table.form() == null || table.questions().contains(error));
	}

}
