package dev.pghaadvisor.report.document;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.bundle.ClientSettings;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.view.Alternatives;
import dev.pghaadvisor.report.view.ClientLane;
import dev.pghaadvisor.report.view.Comparison;
import dev.pghaadvisor.report.view.CoverPage;
import dev.pghaadvisor.report.view.Decision;
import dev.pghaadvisor.report.view.DesignReasons;
import dev.pghaadvisor.report.view.DowntimeChart;
import dev.pghaadvisor.report.view.Drawing;
import dev.pghaadvisor.report.view.Opening;
import dev.pghaadvisor.report.view.OutageView;
import dev.pghaadvisor.report.view.Recovery;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.report.view.Said;
import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.support.Sentences.existing;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Documents}. */
class DocumentsTests {

	private static final String HOSTILE = "<script>alert('x')</script> | `cut` [link](javascript:x) *";

	private static final ReportWriter WRITER = new ReportWriter(Recommendations.ADVISOR);

	private final Documents documents = new Documents();

	@ParameterizedTest
	@ValueSource(strings = { "hosts=two", "rpo=zero", "read-scaling=now" })
	void markdownHasOneBlankLineBetweenParagraphs(String answer) {
		ReportView view = WRITER
			.view(Recommendations.ADVISOR.consult(Map.of(answer.split("=")[0], answer.split("=")[1]), Map.of()));
		assertThat(text(this.documents.markdown(view))).doesNotContain("\n\n\n");
	}

	@ParameterizedTest
	@ValueSource(strings = { "continue", "stop" })
	void onlyStrictModePromisesNoLoss(String answer) {
		ReportView view = WRITER
			.view(Recommendations.ADVISOR.consult(Map.of("rpo", "zero", "without-standby", answer), Map.of()));
		assertThat(text(this.documents.markdown(view)) + text(this.documents.details(view)))
			.contains(answer.equals("stop")
					? List.of("**zero**",
							"| Data loss | No lost data | Every commit waits until a second host has it. | Met |")
					: List.of("**usually none**", "| Data loss | No lost data | The loss is usually none",
							"| Missed |"));
	}

	/** Browsers don't print backgrounds by default, and the legend depends on them. */
	@Test
	void theHtmlReportUsesTheSameChartStylesAsTheSite() {
		assertThat(text(WRITER.html(WRITER.view(Recommendations.simple()))))
			.contains("print-color-adjust: exact", "class=\"sheet rows topics\"")
			.doesNotContain("<script", existing("In our tests"))
			.contains(">High availability for PostgreSQL</h1>");
	}

	@Test
	void identicalInputProducesIdenticalBytes() {
		assertThat(WRITER.html(WRITER.view(Recommendations.full())))
			.isEqualTo(new ReportWriter(Recommendations.ADVISOR).html(WRITER.view(Recommendations.full())));
	}

	@Test
	void theHtmlReportIsSelfContained() {
		String page = text(WRITER.html(WRITER.view(Recommendations.full())));
		assertThat(page).doesNotContain("<script", "<link", "src=", "@import", "url(", "style=\"");
		assertThat(page).contains("<figure class=\"drawing\">", "<svg", "Reads: port 5001");
	}

	@Test
	void listsTheUnencryptedTrafficWarningFirst() {
		ReportView plain = WRITER
			.view(Recommendations.ADVISOR.consult(Map.of("encryption", "plain", "backups", "own"), Map.of()));
		assertThat(plain.warnings().get(0).headline().english()).contains("isn't encrypted");
		assertThat(WRITER.view(Recommendations.simple()).warnings()).extracting(ReportView.Notice::headline)
			.noneMatch((message) -> message.toString().contains("encrypt"));
	}

	@Test
	void escapesTextFromRuleFiles() {
		ReportView view = hostile(WRITER.view(Recommendations.simple()));
		assertThat(text(WRITER.html(view))).contains("&lt;script&gt;alert(").doesNotContain("<script>");
		assertThat(text(this.documents.markdown(view)))
			.contains("\\<script\\>alert('x')\\</script\\> \\| \\`cut\\` \\[link\\](javascript:x) \\*");
	}

	@Test
	void blockedAdviceHasNoDiagramHostsOrForecast() {
		ReportView view = WRITER.view(Recommendations.blocked());
		assertThat(view.design()).isNull();
		assertThat(view.blockers()).isNotEmpty();
		assertThat(view.machines()).isEmpty();
		assertThat(view.sides()).isEmpty();
		assertThat(text(WRITER.html(view))).doesNotContain("<svg", "id=\"machines\"", "id=\"sides\"");
	}

	@Test
	void listsEachFixAfterItsBlocker() {
		ReportView view = WRITER.view(Recommendations.blocked());
		assertThat(text(WRITER.html(view))).containsPattern("(?s)id=\"blockers\".*id=\"changes\"")
			.doesNotContain("id=\"warnings\"");
		assertThat(text(this.documents.markdown(view)))
			.containsSubsequence("## Why there are no files", "## What would change it")
			.doesNotContain("## Before you build")
			.containsOnlyOnce("## Why there are no files");
		assertThat(text(WRITER.html(WRITER.view(Recommendations.full()))))
			.containsPattern("(?s)id=\"why-this-design\".*id=\"warnings\"");
	}

	@Test
	void noForecastClaimsToBeMeasured() {
		List<OutageView> outages = WRITER.view(Recommendations.full())
			.sides()
			.stream()
			.flatMap((side) -> side.forecasts().stream())
			.toList();
		assertThat(outages).isNotEmpty()
			.allSatisfy((outage) -> assertThat(outage.evidence().english()).contains("not proven"));
	}

	private static ReportView hostile(ReportView view) {
		Message text = Message.plain(HOSTILE);
		ReportView.Notice notice = new ReportView.Notice("rule", text, text, text, List.of(), true, "grave",
				new ReportView.Fix(text, HOSTILE, List.of(text)), "risk", null, false);
		ReportView.Machine machine = new ReportView.Machine(HOSTILE, HOSTILE, List.of(HOSTILE), HOSTILE);
		ReportView.Details details = new ReportView.Details(view.sides(), view.sizes(), view.rebuild(), view.ports(),
				view.settings(), new ClientSettings(List.of(text), List.of(text),
						List.of(new ClientSettings.Driver(HOSTILE, text, HOSTILE, text))));
		Drawing drawing = new Drawing(List.of(machine), text, true, text, "");
		Comparison.Card card = new Comparison.Card(text, drawing,
				List.of(new Comparison.Timeline(new ClientLane(text, List.of()), text, true, text, text)),
				List.of(text), List.of(text), text, text);
		return new ReportView(view.design(), text, text, text, text,
				List.of(new ReportView.Tile(HOSTILE, text, text, text, false)), HOSTILE,
				new CoverPage(HOSTILE, HOSTILE, HOSTILE, HOSTILE), view.answers(), view.reasons(), view.changes(),
				List.of(notice), List.of(notice), false, List.of(machine), view.availability(), view.rulesVersion(),
				view.generatorVersion(), new Alternatives(List.of()),
				new Comparison(List.of(text), List.of(card, card), 10, null),
				new DowntimeChart(text,
						List.of(new DowntimeChart.Bar(text, true, text, text, text, text, text, HOSTILE, HOSTILE)),
						HOSTILE, text),
				new ReportView.Facts(HOSTILE, List.of(text), false, 3, Map.of()),
				new Decision(
						List.of(new Decision.Verdict(HOSTILE, text, "missed", text, null, notice.fix(),
								new Said(text, true))),
						view.decision().order(), List.of(text), null, List.of(text), List
							.of(text),
						null, List.of(text)),
				null, new Opening(text, List.of(text), text, text, text, text, true, text),
				new DesignReasons(List
					.of(new DesignReasons.Topic(HOSTILE, text, List.of(new Said(text, true)), List.of(text), true,
							List.of(new DesignReasons.OtherCluster(new Remedy(text, Map.of(), List.of(text)),
									new ReportView.Fix(text, HOSTILE, List.of(text)))))),
						HOSTILE),
				drawing, new Recovery(List.of(new Recovery.Automatic(HOSTILE, text, text, text)), text,
						List.of(new Recovery.Manual(text, text, text, text, text)), List.of(text)),
				() -> details);
	}

	private static String text(byte[] bytes) {
		return new String(bytes, StandardCharsets.UTF_8);
	}

}
