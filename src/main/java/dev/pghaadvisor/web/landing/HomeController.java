package dev.pghaadvisor.web.landing;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Evaluation;
import dev.pghaadvisor.advice.fit.Fit;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.report.drawing.Diagram;
import dev.pghaadvisor.report.view.ReportView.Machine;
import dev.pghaadvisor.rules.Preset;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.input.GivenAnswers;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;

/** The home page: the two designs and the presets. */
@Controller
class HomeController {

	private final Advisor advisor;

	private final Help help;

	private final Supplier<Map<String, Object>> content = SingletonSupplier.of(this::content);

	HomeController(Advisor advisor, Help help) {
		this.advisor = advisor;
		this.help = help;
	}

	private Map<String, Object> content() {
		return Map.of("presets", this.advisor.ruleBook().presets().stream().map(this::preset).toList(), "designs",
				Stream.of(Footprint.SIMPLE_3, Footprint.FULL_3).map(this::design).toList());
	}

	private DesignCard design(Footprint size) {
		List<Machine> hosts = new Shape(size.design(), size, ClientAccess.KEEPALIVED, Platform.DEBIAN_13).slots()
			.stream()
			.map((host) -> new Machine(host.name().value(), "", host.roles().stream().map(Role::id).toList(), ""))
			.toList();
		return new DesignCard(size.design().id(), Diagram.of(hosts, Diagram.entry(ClientAccess.KEEPALIVED.id(), "")),
				Claim.leadingTo(size.design(), this.advisor.ruleBook()).stream().map(this::fit).toList());
	}

	private Fit fit(Claim claim) {
		ClusterPlan plan = this.advisor.evaluate(claim.answers(), Map.of()).plan();
		return new Fit(claim, plan == null || plan.shape().entry() == ClientAccess.KEEPALIVED);
	}

	/** Returns plain text to command-line clients and HTML to browsers. */
	@GetMapping("/")
	Object home(@RequestHeader(name = HttpHeaders.USER_AGENT, defaultValue = "") String userAgent, Model model,
			HttpServletResponse response) {
		response.addHeader(HttpHeaders.VARY, HttpHeaders.USER_AGENT);
		if (Help.isFor(userAgent)) {
			return ResponseEntity.ok().contentType(MediaType.TEXT_PLAIN).body(this.help.text());
		}
		model.addAllAttributes(this.content.get());
		return "home";
	}

	@GetMapping("/api")
	String api(Model model) {
		model.addAttribute("examples", this.help.examples());
		return "api";
	}

	private PresetCard preset(Preset preset) {
		Evaluation evaluation = this.advisor.evaluate(preset.answers(), Map.of());
		return new PresetCard(preset.heading(), preset.purpose(), evaluation.summary().title(),
				GivenAnswers.link("/advice", evaluation.advice().answers().given()));
	}

	/** A design, and the situations that it fits. */
	record DesignCard(String id, Diagram drawing, List<Fit> fits) {
	}

	/**
	 * @param asDrawn whether this situation gets the virtual IP that the diagram shows
	 */
	record Fit(Claim claim, boolean asDrawn) {
	}

	record PresetCard(Message title, Message description, Message leadsTo, String link) {
	}

}
