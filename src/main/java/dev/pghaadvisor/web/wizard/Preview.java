package dev.pghaadvisor.web.wizard;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.files.FilePreview;
import dev.pghaadvisor.web.files.Marks;
import dev.pghaadvisor.web.input.Draft;
import dev.pghaadvisor.web.input.Drafts;
import dev.pghaadvisor.web.input.FormField;
import dev.pghaadvisor.web.input.FormValues;
import dev.pghaadvisor.web.input.PasteOutcome;

/**
 * What step three shows beside the form, and updates while the user types.
 *
 * @param form the form with all its errors
 * @param marked the ids of the fields that already show an error, or "all" after a
 * refusal
 * @param settling the label of the button that uses a doubtful paste, or empty
 */
record Preview(InventoryForm form, StandIns standIns, FilePreview shown, List<String> marked, Message settling) {

	/** These fields have common words, such as "all", or don't reach the files. */
	private static final Pattern UNMARKED = Pattern
		.compile(".*[.]roles|pgHba|postgresqlSettings|hostList|purpose|madeFor|madeBy");

	/**
	 * The script zip's files work without our playbooks, so they are the ones to copy.
	 */
	static Preview of(Draft draft, Drafts drafts) {
		InventoryForm form = InventoryForm.withAllErrors(draft);
		StandIns standIns = StandIns.of(draft, form, drafts);
		Recommendation completed = standIns.draft().recommendation();
		ClusterPlan plan = Objects.requireNonNull(completed.plan());
		FormValues typed = draft.table().posted();
		// A paste's question is shown at once, even beside an empty field.
		List<String> marked = Stream
			.concat(Typed.list(typed.last("marked")).stream(),
					draft.table().questions().stream().map((asked) -> FormReader.id(asked.field())))
			.toList();
		PasteOutcome paste = draft.table().paste();
		return new Preview(
				form, standIns, FilePreview.of(ScriptZip.isOffered(completed) ? ScriptZip.plan(plan) : plan,
						typed.last("shownFile"), typed.last("shownHost")),
				marked, (paste != null) ? paste.settling() : Message.NONE);
	}

	public Marks marks() {
		Stream<String> typed = this.form.inputs()
			.stream()
			.filter((field) -> !field.value().isEmpty() && !UNMARKED.matcher(field.name()).matches()
					&& !isReplaced(field))
			.map(FormField::value);
		Stream<String> examples = this.standIns.replaced().stream().map(StandIns.StandIn::example);
		return new Marks(values(hasOnlyExamples() ? Stream.empty() : typed), values(examples));
	}

	private boolean isReplaced(FormField field) {
		return this.standIns.replaced().stream().anyMatch((one) -> one.problem().field().name().equals(field.name()));
	}

	private static Set<String> values(Stream<String> fields) {
		return fields.flatMap(Marks::valuesIn).collect(Collectors.toSet());
	}

	/** Returns whether the form has errors that no example can stand in for. */
	public boolean hasOnlyExamples() {
		return !this.standIns.draft().errors().isEmpty();
	}

	/** The fields that keep Copy and Download from giving a file. */
	public List<Problem> open() {
		if (hasOnlyExamples()) {
			return this.form.problems();
		}
		Marks marks = marks();
		return this.standIns.replaced()
			.stream()
			.map(StandIns.StandIn::problem)
			.map((problem) -> problem.with(marks.withGaps(problem.field().error())))
			.toList();
	}

	/** The errors to show while the user types, when an empty field is none yet. */
	public List<Problem> problems() {
		return open().stream()
			.filter((problem) -> !problem.field().error().isEmpty())
			.filter((problem) -> !problem.field().required() || !problem.field().value().isBlank()
					|| this.marked.contains("all") || this.marked.contains(problem.field().id()))
			.toList();
	}

	/** The errors that belong to no field. */
	public List<Message> general() {
		return hasOnlyExamples() ? this.form.general() : List.of();
	}

	public String html() {
		return this.shown.html(marks());
	}

	public List<Requirement> missed() {
		return this.standIns.draft().recommendation().requirements().stream().filter(Requirement::missed).toList();
	}

}
