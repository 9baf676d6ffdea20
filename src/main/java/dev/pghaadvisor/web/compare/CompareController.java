package dev.pghaadvisor.web.compare;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.change.Comparison;
import dev.pghaadvisor.rules.Preset;
import dev.pghaadvisor.web.files.FilesPage;
import dev.pghaadvisor.web.input.GivenAnswers;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.util.UriUtils;

/** Compares two sets of answers, each given as the query string of its recommendation. */
@Controller
class CompareController {

	private static final String DEFAULTS = "The defaults";

	private final Advisor advisor;

	private final ReportWriter writer;

	CompareController(Advisor advisor, ReportWriter writer) {
		this.advisor = advisor;
		this.writer = writer;
	}

	/**
	 * One set of answers.
	 *
	 * @param name a preset's title, or the answers that differ from the other side
	 * @param link the link to the recommendation
	 * @param answers the answers as a query string, without the question mark
	 * @param files the same for the routes for files, which need the version
	 */
	record Side(String name, String link, String answers, String files) {

		/** Returns the URL of the page that shows a generated file. */
		public String file(String path) {
			return "/advice/files/" + path + (this.files.isEmpty() ? "" : "?" + this.files);
		}

		/** Link to a file's page, highlighting the differences from the other side. */
		public String fileSince(String path, Side other) {
			return "/advice/files/" + path + "?" + this.files + (this.files.isEmpty() ? "" : "&") + FilesPage.SINCE
					+ "=" + UriUtils.encode(other.files, StandardCharsets.UTF_8);
		}

	}

	/**
	 * Compares {@code a} with {@code b}, or with the defaults if {@code b} is missing. If
	 * both sides would be the defaults, {@code a} is compared with the first preset that
	 * leads to the other design.
	 */
	@GetMapping("/compare")
	String compare(@RequestParam(required = false) @Nullable String a,
			@RequestParam(required = false) @Nullable String b, Model model) {
		GivenAnswers given = (a != null) ? given(a) : defaults();
		Recommendation first = consult(given);
		GivenAnswers others = (b != null) ? given(b) : beside(first);
		Recommendation second = consult(others);
		Comparison comparison = Comparison.of(this.writer, first, second);
		Side one = side(given, comparison.first());
		Side other = side(others, comparison.second());
		Map<String, String> choices = new LinkedHashMap<>();
		choices.put(DEFAULTS, GivenAnswers.query(defaults().carried()));
		this.advisor.ruleBook().presets().forEach((preset) -> {
			choices.put(preset.title(), GivenAnswers.query(of(preset).carried()));
		});
		choices.putIfAbsent(one.name(), one.answers());
		choices.putIfAbsent(other.name(), other.answers());
		model.addAttribute("choices", choices);
		model.addAttribute(GivenAnswers.CURRENT, given.carried());
		model.addAttribute("replaced", Stream.concat(given.replaced().stream(), others.replaced().stream()).toList());
		model.addAttribute("first", one);
		model.addAttribute("second", other);
		model.addAttribute("title", one.equals(other) ? "Compare: " + one.name() : one.name() + " vs. " + other.name());
		model.addAttribute("comparison", comparison);
		return "compare";
	}

	private GivenAnswers beside(Recommendation first) {
		return !first.given().equals(defaults().carried()) ? defaults()
				: this.advisor.ruleBook()
					.presets()
					.stream()
					.map(this::of)
					.filter((one) -> consult(one).advice().design() != first.advice().design())
					.findFirst()
					.orElseGet(this::defaults);
	}

	/** The answers that the wizard starts with. */
	private GivenAnswers defaults() {
		return given(GivenAnswers.query(Derive.wizardDefaults(this.advisor.questionnaire())));
	}

	/**
	 * Replaces invalid answers with their defaults. The page lists the replaced answers.
	 */
	private GivenAnswers given(String query) {
		return GivenAnswers.of(this.advisor.questionnaire(),
				GivenAnswers.parameters("?" + query).orElseGet(LinkedMultiValueMap::new));
	}

	private GivenAnswers of(Preset preset) {
		return GivenAnswers.of(this.advisor.questionnaire(), MultiValueMap.fromSingleValue(preset.answers()));
	}

	/** Each side is the cluster that its link shows. */
	private Recommendation consult(GivenAnswers given) {
		return this.advisor.consult(given.inLatestVersion().asked(), given.built());
	}

	private Side side(GivenAnswers given, String unlike) {
		Map<String, String> carried = given.carried();
		String name = this.advisor.ruleBook()
			.presets()
			.stream()
			.filter((preset) -> of(preset).carried().equals(carried))
			.map(Preset::title)
			.findFirst()
			.orElse(carried.equals(defaults().carried()) ? DEFAULTS : unlike.isEmpty() ? "Your answers" : unlike);
		Map<String, String> files = given.inLatestVersion().answers().inSameVersion(carried);
		return new Side(name, GivenAnswers.link("/advice", carried), GivenAnswers.query(carried),
				GivenAnswers.query(files));
	}

}
