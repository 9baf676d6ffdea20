package dev.pghaadvisor.web.landing;

import java.io.IOException;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.EarlierAnswers;
import dev.pghaadvisor.web.input.GivenAnswers;
import dev.pghaadvisor.web.input.Printable;
import dev.pghaadvisor.web.input.TypedInventory;
import dev.pghaadvisor.web.wizard.AdvicePage;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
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

	private final HomeController home;

	private final AdvicePage page;

	AnswersFileController(Advisor advisor, HomeController home, AdvicePage page) {
		this.advisor = advisor;
		this.home = home;
		this.page = page;
	}

	@PostMapping(path = "/advice", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
	String load(@RequestParam("file") MultipartFile file, Model model, HttpServletResponse response)
			throws IOException {
		SavedAnswers saved;
		try {
			saved = SavedAnswers.read(file.getBytes());
		}
		catch (IllegalArgumentException ex) {
			response.setStatus(HttpStatus.BAD_REQUEST.value());
			model.addAttribute("fileError", Printable.seen(String.valueOf(ex.getMessage())));
			return this.home.page(model);
		}
		EarlierAnswers earlier = EarlierAnswers.ofFile(this.advisor.ruleBook(), saved.answers().toSingleValueMap(),
				TypedInventory.json(saved.typed()), saved.rulesVersion());
		earlier.built().forEach(saved.typed()::add);
		model.addAttribute("unasked", earlier.unasked());
		GivenAnswers given = GivenAnswers.of(this.advisor.questionnaire(),
				MultiValueMap.fromSingleValue(earlier.answers()));
		return this.page.show(given.with(TypedInventory.unknown(saved.typed())), saved.typed(), model);
	}

}
