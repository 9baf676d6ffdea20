package dev.pghaadvisor.report.document;

import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.report.offers.Offers;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * A report as an architecture decision record: context, decision, consequences and
 * alternatives.
 */
public record DecisionRecord(ReportView view) {

	/** The user's own answers. */
	public List<ReportView.GivenAnswer> answered() {
		return this.view.answers()
			.stream()
			.filter((answer) -> answer.source().equals("given") || answer.source().equals("assumed"))
			.toList();
	}

	/** The verdict from the page, followed by the other reasons. */
	public List<Message> decision() {
		Message why = this.view.why();
		return Stream
			.concat(Stream.of(why, this.view.advised()),
					reasons(this.view.design()).filter((because) -> !why.includes(because)))
			.filter((sentence) -> !sentence.isEmpty())
			.toList();
	}

	/** Joins the reasons for a design into one string. */
	public Message arguments(String design) {
		return reasons(design).reduce(Message.NONE, Message::then);
	}

	private Stream<Message> reasons(@Nullable String design) {
		return this.view.reasons()
			.stream()
			.filter((reason) -> reason.design().equals(design))
			.map(ReportView.Reason::because);
	}

	/** Lists blockers and remaining risks. */
	public List<ReportView.Notice> notices() {
		return Stream
			.concat(this.view.blockers().stream(),
					((this.view.design() != null) ? new Brief(this.view).allRisks()
							: this.view.alternatives().notices())
						.stream())
			.filter((notice) -> !notice.repeats())
			.toList();
	}

	public WrittenOffers offers() {
		return new WrittenOffers(new Offers(this.view).withRemedies().withFixes(notices()).withLayers());
	}

	/** The design that was not chosen. */
	public List<ReportView.Side> rejected() {
		return this.view.sides().stream().filter((side) -> !side.recommended()).toList();
	}

}
