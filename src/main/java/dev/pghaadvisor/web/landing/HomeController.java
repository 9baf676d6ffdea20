package dev.pghaadvisor.web.landing;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.evidence.PlatformProof;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.report.Drawing;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Preset;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.web.input.GivenAnswers;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;

/** The home page: both designs, the presets, and where to start. */
@Controller
class HomeController {

	private final Advisor advisor;

	private final Help help;

	private final PresetComparison comparison;

	private final List<PresetLine> presets;

	private final int failures;

	private final boolean earlierFiles;

	private final List<PlatformProof> platforms;

	private final @Nullable Drawing example;

	private final @Nullable Drawing full;

	HomeController(Advisor advisor, ReportWriter writer, Help help) {
		this.advisor = advisor;
		this.help = help;
		RuleBook book = advisor.ruleBook();
		this.comparison = PresetComparison.of(book.questionnaire(), book.presets());
		this.presets = IntStream.range(0, book.presets().size()).mapToObj(this::preset).toList();
		this.failures = advisor.measurements().failures();
		this.earlierFiles = advisor.measurements().files().values().stream().anyMatch(advisor::withEarlierFiles);
		this.platforms = PlatformProof.all(advisor.measurements());
		Recommendation defaults = advisor.consult(Map.of(), Map.of(Built.DESIGN, Design.SIMPLE.id()));
		this.example = (defaults.plan() != null) ? writer.view(defaults).brief().drawing() : null;
		this.full = book.presets()
			.stream()
			.map((preset) -> advisor.consult(preset.answers(), Map.of()))
			.filter((one) -> one.advice().design() == Design.FULL && one.summary().groups().size() > 1)
			.min(Comparator.comparingInt((one) -> one.summary().hosts()))
			.map((one) -> writer.view(one).brief().drawing())
			.orElse(null);
	}

	/** Returns plain text to command-line clients and HTML to browsers. */
	@GetMapping("/")
	Object home(@RequestHeader(name = HttpHeaders.USER_AGENT, defaultValue = "") String userAgent, Model model,
			HttpServletResponse response) {
		response.addHeader(HttpHeaders.VARY, HttpHeaders.USER_AGENT);
		if (Help.isFor(userAgent)) {
			return ResponseEntity.ok().contentType(MediaType.TEXT_PLAIN).body(this.help.text());
		}
		return page(model);
	}

	/** Populates the page model. Also used after an invalid upload. */
	String page(Model model) {
		model.addAttribute("presets", this.presets);
		model.addAttribute("failures", this.failures);
		model.addAttribute("earlierFiles", this.earlierFiles);
		model.addAttribute("comparison", this.comparison);
		model.addAttribute("example", this.example);
		model.addAttribute("full", this.full);
		model.addAttribute("platforms", this.platforms);
		model.addAttribute("systems", this.platforms.stream().map(PlatformProof::system).distinct().toList());
		return "home";
	}

	@GetMapping("/api")
	String api(Model model) {
		model.addAttribute("examples", this.help.examples());
		return "api";
	}

	private PresetLine preset(int index) {
		List<Preset> all = this.advisor.ruleBook().presets();
		Preset preset = all.get(index);
		Recommendation recommendation = this.advisor.consult(preset.answers(), Map.of());
		Map<String, String> given = recommendation.given();
		String neighbour = (index > 0) ? all.get(index - 1).title() : "";
		return new PresetLine(preset.title(), preset.description(), recommendation.summary().title(),
				this.comparison.differencesFromDefault(index), neighbour,
				this.comparison.differencesFromPrevious(index), GivenAnswers.link("/advice", given),
				GivenAnswers.link("/advisor", given),
				GivenAnswers.link("/compare", Map.of("b", GivenAnswers.query(given))));
	}

	/**
	 * A preset's card.
	 *
	 * @param neighbour the previous preset, or empty for the first card
	 */
	record PresetLine(String title, String description, String leadsTo, long differencesFromDefault, String neighbour,
			long differencesFromPrevious, String adviceLink, String wizardLink, String compareLink) {

	}

}
