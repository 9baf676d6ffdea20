package dev.pghaadvisor.report.document;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.report.drawing.Diagram;
import dev.pghaadvisor.report.drawing.FailureChart;
import dev.pghaadvisor.report.drawing.ReplayChart;
import dev.pghaadvisor.report.offers.Offers;
import dev.pghaadvisor.report.view.Comparison;
import dev.pghaadvisor.report.view.Decision;
import dev.pghaadvisor.report.view.Drawing;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.report.view.ReportView.GivenAnswer;
import dev.pghaadvisor.report.view.ReportView.Notice;
import dev.pghaadvisor.report.view.ReportView.Reason;
import dev.pghaadvisor.report.view.ReportView.Tile;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.text.Marked;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.Prose;

/**
 * Selects the parts of a report that a reader needs in the first minute.
 *
 */
public record Brief(ReportView view) {

	/** The subnet reserved for documentation (RFC 5737). */
	private static final String EXAMPLE_NETWORK = "192.0.2.";

	/** The answers that we changed, except the one that {@link #assumption} explains. */
	public List<GivenAnswer> changed() {
		return this.view.answered("changed")
			.stream()
			.filter((answer) -> this.view.design() != null)
			// The suggestion about the third machine covers the witness.
			.filter((answer) -> !answer.option().equals("witness"))
			.filter((answer) -> !answer.id().equals("network") || assumption().equals(Message.NONE))
			.toList();
	}

	/**
	 * Why two sites in several subnets still get a virtual IP, or {@link Message#NONE}.
	 */
	public Message assumption() {
		return this.view.warnings()
			.stream()
			.filter((notice) -> notice.rule().equals("each-site-has-one-subnet"))
			.map(Notice::headline)
			.findFirst()
			.orElse(Message.NONE);
	}

	/** Why no design fits. */
	public Message reason() {
		return this.view.why().isEmpty() ? this.view.summary() : this.view.why();
	}

	/** The label of the report's own design and size. */
	public Message chosen() {
		return Message.of(this.view.advised().isEmpty() ? "chosen.recommended" : "chosen.yours");
	}

	/** What is missed and the key figures, for a link's preview in a chat. */
	public Message preview() {
		return Stream
			.concat(this.view.decision()
				.unmet()
				.stream()
				.map((one) -> Message.of("tile.preview", one.label(), one.title())),
					this.view.tiles().stream().map((tile) -> Message.of("tile.preview", tile.about(), tile.value())))
			.reduce(Message.NONE, Message::then);
	}

	public FailureChart failures() {
		return FailureChart.of(this.view.sides());
	}

	public ReplayChart replay() {
		return new ReplayChart(Objects.requireNonNull(Objects.requireNonNull(this.view.comparison()).replay()));
	}

	/** The layers, which have no hosts if the advice is blocked. */
	public Diagram drawing() {
		Drawing drawing = this.view.drawing();
		return (drawing != null) ? new Diagram(drawing) : Diagram.of(List.of(), Message.NONE);
	}

	public Diagram outline(Comparison.Card card) {
		return new Diagram(Objects.requireNonNull(card.drawing()));
	}

	/** Explains the drawing's words. */
	public Message caption() {
		if (!this.view.single()) {
			return Message.of("caption.cluster");
		}
		return Message.of(drawing().standby().isEmpty() ? "caption.server" : "caption.standby");
	}

	/** The figures only hold for clients that notice a dead host. */
	public Message clientAdvice() {
		return Message.of("sections.client-settings");
	}

	/**
	 * Returns whether the other design's offer belongs on the first screen, instead of
	 * below the comparison.
	 */
	public boolean opensWithOtherDesign() {
		Decision.OtherDesign other = this.view.decision().other();
		return other != null && !other.meets().isEmpty();
	}

	public List<Tile> numbers() {
		return this.view.tiles().stream().limit(this.view.facts().topTiles()).toList();
	}

	public List<Tile> otherNumbers() {
		return this.view.tiles().stream().skip(this.view.facts().topTiles()).toList();
	}

	/** The risks that stand beside the verdict. */
	public List<Notice> urgent() {
		return this.view.warnings().stream().filter((notice) -> notice.has(Harm.GRAVE)).toList();
	}

	/** The suggestions that add something to the verdicts. */
	public List<Notice> suggestions() {
		return this.view.alternatives().notices().stream().filter((notice) -> !notice.repeats()).toList();
	}

	/** The offers of the report itself, in any format. */
	public Offers offers() {
		return new Offers(this.view).withRemedies()
			.withFixes(this.view.blockers())
			.withFixes(urgent())
			.withFixes(suggestions())
			.withChart()
			.withTopics()
			.withFixes(furtherRisks())
			.withFixes(tasks())
			.withLayers()
			.withOtherDesign();
	}

	public Offers offersInDetails() {
		return new Offers(this.view).withFixes(this.view.warnings());
	}

	/**
	 * The risks after the urgent ones. A report with verdicts has said what it misses.
	 */
	public List<Notice> furtherRisks() {
		List<Notice> urgent = urgent();
		return risks().stream()
			.filter((notice) -> !urgent.contains(notice) && !notice.repeats() && !notice.missed())
			.toList();
	}

	public Marked marked(Message sentence) {
		return new Marked(sentence);
	}

	public List<Prose> prose(String markup) {
		return Prose.of(markup);
	}

	/** Reasons for the report's design, or all reasons if no design is suitable. */
	public List<Reason> pros() {
		String design = this.view.design();
		return this.view.reasons()
			.stream()
			.filter((reason) -> design == null || reason.design().equals(design))
			.toList();
	}

	/** Reasons for the other design. */
	public List<Reason> cons() {
		List<Reason> pros = pros();
		return this.view.reasons().stream().filter((reason) -> !pros.contains(reason)).toList();
	}

	/** Warnings about work that the generated files leave to the user. */
	public List<Notice> tasks() {
		return this.view.warnings().stream().filter((notice) -> isTask(notice) && !notice.repeats()).toList();
	}

	/** All warnings that are risks, the worst first. */
	public List<Notice> allRisks() {
		return this.view.warnings().stream().filter((notice) -> !notice.has(Harm.NOTE)).toList();
	}

	/** The risks that aren't shown as tasks or beside the verdict as suggestions. */
	public List<Notice> risks() {
		return allRisks().stream()
			.filter((notice) -> !isTask(notice) && !this.view.alternatives().notices().contains(notice))
			.toList();
	}

	/** Warnings that are worth knowing, but aren't risks. */
	public List<Notice> notes() {
		return this.view.warnings().stream().filter((notice) -> notice.has(Harm.NOTE)).toList();
	}

	/** Returns whether the hosts have example addresses. */
	public boolean examples() {
		return !this.view.machines().isEmpty()
				&& this.view.machines().stream().allMatch((machine) -> machine.address().startsWith(EXAMPLE_NETWORK));
	}

	/** The answers that were "not sure". */
	public List<GivenAnswer> unconfirmed() {
		return this.view.answered("assumed");
	}

	public Glossary glossary() {
		return new Glossary(this.view.machines(), this.view.single());
	}

	private boolean isTask(Notice notice) {
		return notice.kind().equals(Finding.Kind.TASK.id()) && !notice.has(Harm.GRAVE) && !notice.has(Harm.NOTE)
				&& !this.view.alternatives().notices().contains(notice);
	}

	/**
	 * Describes what clients see when the leader's host fails. Returns an empty string if
	 * the advice is blocked.
	 */
	public Message whenTheLeaderDies() {
		return this.view.ownSide()
			.stream()
			.flatMap((side) -> side.forecasts().stream())
			.filter((outage) -> outage.scenario().equals(Scenario.LEADER_POWEROFF.id()))
			.map((outage) -> (this.view.single() ? Message.of("tile.no-failover")
					: Message.of("outage.writes-wait", Math.round(outage.expected())))
				.then(outage.clientSees()))
			.findFirst()
			.orElse(Message.NONE);
	}

}
