package dev.pghaadvisor.web.landing;

import java.io.IOException;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.earlier.EarlierAnswers;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.questionnaire.InvalidAnswersException;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.input.AnswersUpload;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.FormValues;
import dev.pghaadvisor.web.input.GivenAnswers;
import dev.pghaadvisor.web.input.TypedInventory;
import dev.pghaadvisor.web.wizard.HostsPage;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;

/**
 * Reloads the answers from a bundle's answers.yaml. Nothing is stored, and names and
 * addresses never appear in links.
 */
@Controller
class AnswersFileController {

	private final Advisor advisor;

	private final HostsPage page;

	private final Drafts drafts;

	AnswersFileController(Advisor advisor, HostsPage page, Drafts drafts) {
		this.drafts = drafts;
		this.advisor = advisor;
		this.page = page;
	}

	// WebKit repeats the upload at the address of step three when the user reloads it.
	@PostMapping(path = { "/advice", "/advice/hosts" }, consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
	String load(@RequestParam("file") MultipartFile file, Model model, HttpServletResponse response)
			throws IOException {
		ClusterRequest saved = AnswersUpload.read(file, model, response).orElse(null);
		if (saved == null) {
			return "change";
		}
		try {
			return show(saved, model);
		}
		catch (InvalidAnswersException ex) {
			response.setStatus(HttpStatus.BAD_REQUEST.value());
			model.addAttribute("fileError",
					Message.joined("\n",
							ex.errors()
								.stream()
								.map((error) -> Message.sentences(error.sentence(), error.request()))
								.toList()));
			return "change";
		}
	}

	private String show(ClusterRequest saved, Model model) {
		EarlierAnswers migrated = saved.migrated(this.advisor.ruleBook());
		model.addAttribute("unasked", migrated.unasked());
		EarlierAnswers request = saved.isGenerated(migrated) ? migrated.spelledOut(this.advisor.ruleBook()) : migrated;
		FormValues typed = FormValues.of(TypedInventory.fields(request.inventory().fields()));
		GivenAnswers given = GivenAnswers.of(this.advisor.questionnaire(), FormValues.of(request.stated()))
			.withInventory(request.inventory());
		if (given.running() && !typed.has(InventoryFields.KEPT_HOST.id())) {
			// A cluster without a kept server has answered that question with "None".
			typed = typed.with(InventoryFields.KEPT_HOST.id(), "");
		}
		return this.page.show(this.drafts.ofForm(given.with(TypedInventory.unknown(typed)), typed), model);
	}

}
