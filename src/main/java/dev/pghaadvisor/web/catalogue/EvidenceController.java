package dev.pghaadvisor.web.catalogue;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.CurrentFigures;
import dev.pghaadvisor.forecast.evidence.DesignTable;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.EvidenceMatrix;
import dev.pghaadvisor.forecast.evidence.EvidenceTable;
import dev.pghaadvisor.forecast.evidence.PlatformProof;
import dev.pghaadvisor.forecast.evidence.RecordedFailure;
import dev.pghaadvisor.forecast.evidence.RecordedSetup;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.report.drawing.ReplayChart;
import dev.pghaadvisor.report.drawing.ReplayConclusion;
import dev.pghaadvisor.report.drawing.Replays;
import dev.pghaadvisor.report.view.Replay;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.input.GivenAnswers;

import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Shows the measurements from every lab run, including failed runs. */
@Controller
class EvidenceController {

	private final Supplier<Map<String, Object>> tables;

	EvidenceController(Advisor advisor) {
		this.tables = SingletonSupplier.of(() -> tables(advisor));
	}

	private static Map<String, Object> tables(Advisor advisor) {
		CurrentFigures figures = CurrentFigures.of(advisor);
		List<EvidenceSection> recordings = advisor.measurements()
			.files()
			.entrySet()
			.stream()
			.sorted(Comparator.comparing((file) -> advisor.withEarlierFiles(file.getValue())))
			.map((file) -> EvidenceSection.of(file, advisor))
			.toList();
		return Map.of("chart", EvidenceChart.of(figures), "setbacks", figures.otherSetbacks(), "matrix",
				EvidenceMatrix.of(advisor.measurements()), "recordings", recordings, "columns", EvidenceTable.COLUMNS,
				"legend", EvidenceTable.LEGEND, "designs", DesignTable.of(), "platforms",
				PlatformProof.all(advisor.measurements()), "failures", advisor.measurements().failures());
	}

	@GetMapping("/evidence")
	String evidence(@RequestParam(defaultValue = "") String failure, @RequestParam(defaultValue = "") String setup,
			Model model) {
		model.addAllAttributes(this.tables.get());
		model.addAttribute("switchovers", Message.of("evidence.switchovers-vary"));
		RecordedFailure shown = Named.find(RecordedFailure.class, failure).orElse(RecordedFailure.POWER_LOSS);
		Replay replay = Replays.of(shown, Named.find(RecordedSetup.class, setup).orElse(RecordedSetup.VIP_ON_LEADER));
		model.addAttribute("replayChart", new ReplayChart(Replays.abridged(replay)));
		model.addAttribute("replayFailures", RecordedFailure.values());
		model.addAttribute("replaySetups", Replays.setups(shown));
		model.addAttribute("conclusion", ReplayConclusion.of(replay));
		return "evidence";
	}

	/**
	 * An evidence file, formatted for display.
	 *
	 * @param earlierFiles whether the evidence was recorded with an earlier version of
	 * the generated files
	 */
	record EvidenceSection(EvidenceTable table, boolean earlierFiles, String adviceLink, LocalDate recorded) {

		static EvidenceSection of(Map.Entry<String, Evidence> file, Advisor advisor) {
			return new EvidenceSection(EvidenceTable.of(file.getKey(), file.getValue()),
					file.getValue().asShipped() && advisor.withEarlierFiles(file.getValue()),
					GivenAnswers.link("/advice", advisor.questionnaire().withoutOpenAnswers(file.getValue().options())),
					file.getValue().recorded());
		}

	}

}
