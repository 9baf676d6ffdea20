package dev.pghaadvisor.web.catalogue;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.CurrentFigures;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.EvidenceMatrix;
import dev.pghaadvisor.forecast.evidence.EvidenceTable;
import dev.pghaadvisor.web.input.GivenAnswers;

import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;

/** Shows the measurements from every lab run, including failed runs. */
@Controller
class EvidenceController {

	private final EvidenceChart chart;

	private final List<CurrentFigures.Setback> setbacks;

	private final EvidenceMatrix matrix;

	private final List<EvidenceSection> recordings;

	EvidenceController(Advisor advisor) {
		CurrentFigures figures = CurrentFigures.of(advisor);
		this.chart = EvidenceChart.of(figures);
		this.setbacks = figures.otherSetbacks();
		this.matrix = EvidenceMatrix.of(advisor.measurements());
		this.recordings = advisor.measurements()
			.files()
			.entrySet()
			.stream()
			.sorted(Comparator.comparing((file) -> advisor.withEarlierFiles(file.getValue())))
			.map((file) -> EvidenceSection.of(file, advisor))
			.toList();
	}

	@GetMapping("/evidence")
	String evidence(Model model) {
		model.addAttribute("chart", this.chart);
		model.addAttribute("setbacks", this.setbacks);
		model.addAttribute("matrix", this.matrix);
		model.addAttribute("recordings", this.recordings);
		model.addAttribute("columns", EvidenceTable.COLUMNS);
		model.addAttribute("legend", EvidenceTable.LEGEND);
		return "evidence";
	}

	/**
	 * An evidence file, formatted for display.
	 *
	 * @param earlierFiles whether the evidence was recorded with an earlier version of
	 * the generated files
	 */
	record EvidenceSection(EvidenceTable table, boolean earlierFiles, String adviceLink) {

		static EvidenceSection of(Map.Entry<String, Evidence> file, Advisor advisor) {
			return new EvidenceSection(EvidenceTable.of(file.getKey(), file.getValue()),
					file.getValue().asShipped() && advisor.withEarlierFiles(file.getValue()),
					GivenAnswers.link("/advice", file.getValue().options()));
		}

	}

}
