package dev.pghaadvisor.review;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.forecast.outage.ClusterFacts;
import dev.pghaadvisor.forecast.requirement.ExistingCluster;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.review.check.Verdict;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.SetupReader;
import dev.pghaadvisor.review.config.Versions;
import dev.pghaadvisor.review.paste.Collected;
import dev.pghaadvisor.review.paste.Passage;
import dev.pghaadvisor.review.paste.UnreadableInputException;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import org.jspecify.annotations.Nullable;

/**
 * The result of a review. It holds none of the input's secrets.
 *
 * @param design the design, or null if no file shows an entry point
 * @param verdicts every check that wasn't ignored, the worst findings first
 * @param files the files that were understood
 * @param notes what the result assumes
 * @param skipped the parts that weren't read
 * @param clusters the four answers for each cluster. The forecast is for the first
 * @param existing what the wizard needs to know about that cluster, or null without a
 * forecast
 * @param ours the outlook with the generated files for the same answers
 * @param answers the wizard's answers that the files reveal
 * @param unread asks for the files that couldn't be read
 */
public record Review(@Nullable Design design, List<Verdict> verdicts, List<SetupReader.Recognised> files,
		List<Message> notes, Prediction prediction, Outlook outlook, @Nullable Outlook ours,
		Map<String, String> answers, List<Message> skipped, List<Cluster> clusters, Patch patch,
		@Nullable ExistingCluster existing, Message unread) {

	private static final int FIRST = 3;

	/**
	 * @param name the scope, or empty
	 */
	public record Cluster(String name, Message dcs, List<QuestionVerdict> answers, Picture picture) {
	}

	/**
	 * Reviews the uploads.
	 * @param ignored the ids of the checks to leave out
	 * @throws UnreadableInputException if no file can be reviewed, or a limit is exceeded
	 */
	public static Review of(Advisor advisor, List<Upload> uploads, Versions versions, Set<String> ignored) {
		List<Upload> files = Collected.unpack(uploads);
		Reading reading = Reading.of(files, versions, List.of());
		SetupReader reader = reading.reader();
		if (reader.recognised().isEmpty()) {
			throw new UnreadableInputException(
					reader.notes().isEmpty() ? List.of(Message.of("refusal.empty")) : reader.notes(), false);
		}
		ReviewedCluster first = reading.first();
		ReviewedLayout layout = first.layout();
		Map<String, String> answers = answers(first, advisor.questionnaire());
		List<Verdict> verdicts = reading.verdicts()
			.stream()
			.filter((one) -> !ignored.contains(one.check().id()))
			.toList();
		Patch patch = new Patcher(files, versions, reading).patch(verdicts.stream().filter(Verdict::isFound).toList());
		return new Review(layout.design().orElse(null), verdicts, reader.recognised(), notes(first, patch),
				first.prediction(), Outlook.of(first), ours(advisor, answers, layout), answers, reader.notes(),
				reading.clusters()
					.stream()
					.map((one) -> new Cluster(one.setup().scope(), one.dcs(), one.answers(), Picture.of(one)))
					.toList(),
				patch, first.existing(), first.unread());
	}

	private static List<Message> notes(ReviewedCluster cluster, Patch patch) {
		Setup setup = cluster.setup();
		boolean forecast = cluster.prediction().facts() != null;
		List<Message> notes = new ArrayList<>();
		if (!setup.neighbours().isEmpty()) {
			notes.add(Message.of("note.clusters", setup.neighbours().size() + 1));
		}
		setup.otherDcs().ifPresent((dcs) -> notes.add(Message.of("note.other-dcs", dcs)));
		if (forecast && setup.size() == 0 && setup.members().size() < 3) {
			notes.add(Message.of("note.size"));
		}
		if (forecast && cluster.layout().managed()) {
			notes.add(Message.of("note.vip-manager"));
		}
		if (!setup.companions().of(Passage.Kind.STATE).isEmpty()) {
			notes.add(Message.of("note.collected"));
		}
		if (!patch.complete()) {
			notes.add(Message.of("note.no-patch"));
		}
		if (setup.shared().root().isSet() && !setup.shared().live()) {
			notes.add(Message.of("note.as-installed"));
		}
		if (forecast && cluster.layout().design().isEmpty()) {
			notes.add(Message.of("note.no-entry"));
		}
		return notes;
	}

	private static Map<String, String> answers(ReviewedCluster cluster, Questionnaire questionnaire) {
		Setup setup = cluster.setup();
		Map<String, String> answers = new TreeMap<>();
		if (setup.shared().knows("synchronous_mode")) {
			answers.put("rpo", setup.shared().isSynchronous() ? "zero" : "seconds");
		}
		if (setup.shared().isSynchronous() && setup.shared().at("synchronous_mode_strict").isOn()) {
			answers.put("without-standby", "stop");
		}
		if (setup.shared().isQuorum()) {
			answers.put("replication", "quorum");
		}
		if (setup.shared().at("ttl").isSet() && setup.timers().ttl() <= 20) {
			answers.put("rto", "45s");
		}
		if (cluster.servesReads()) {
			answers.put("read-scaling", "now");
		}
		if (!setup.pgbouncer().isEmpty()) {
			answers.put("routing", "pooling");
		}
		cluster.layout().vip().ifPresent((vip) -> answers.put("network", "same-l2"));
		// A custom rules folder can lack a question or an option.
		answers.entrySet()
			.removeIf((one) -> !questionnaire.asks(one.getKey())
					|| !questionnaire.question(one.getKey()).accepts(one.getValue()));
		return answers;
	}

	/** Compares with the same design, so that only the settings differ. */
	private static @Nullable Outlook ours(Advisor advisor, Map<String, String> answers, ReviewedLayout layout) {
		Map<String, String> built = Map.of("size", (layout.proxied() ? Footprint.FULL_3 : Footprint.SIMPLE_3).id());
		ClusterPlan plan = advisor.evaluate(advisor.questionnaire().withoutOpenAnswers(answers), built).plan();
		return (plan != null)
				? Outlook.of(new Prediction(ClusterFacts.of(plan), plan.maximumLagOnFailover(), List.of()), true, true)
				: null;
	}

	/** Also lists the files of a folder that weren't sent to the review. */
	public Review alsoSkipping(List<String> names) {
		return names.isEmpty() ? this : new Review(this.design, this.verdicts, this.files, this.notes, this.prediction,
				this.outlook, this.ours, this.answers,
				Stream.concat(this.skipped.stream(), Stream.of(Message.of("note.folder", String.join(", ", names))))
					.toList(),
				this.clusters, this.patch, this.existing, this.unread);
	}

	public Message headline() {
		return Headline.of(this.clusters);
	}

	public Message designTitle() {
		if (this.design == null) {
			return Message.of("headline.design-unknown");
		}
		return Message.of((this.design == Design.FULL) ? "headline.design-full" : "headline.design-simple");
	}

	public Message tally() {
		long passed = passed().size();
		return Message.of("headline.tally", findings().size(), passed,
				this.verdicts.stream().filter((one) -> !one.missing().isEmpty()).count());
	}

	/** What each of an outlook's figures means. */
	public List<Message> labels() {
		return List.of(Message.of("outlook.of.leader"), Message.of("outlook.of.loss"),
				Message.of("outlook.of.switchover"), Message.of("outlook.of.quorum", this.clusters.get(0).dcs()));
	}

	public Patch.@Nullable Fix fix(Verdict finding) {
		return this.patch.fixes().get(finding.check().id());
	}

	/** The figures that a fix changes, before and after, and what else it costs. */
	public List<Message> effects(Patch.Fix fix) {
		List<Message> before = this.outlook.figures();
		List<Message> after = fix.outlook().figures();
		Stream<Message> figures = IntStream.range(0, before.size())
			.filter((row) -> !before.get(row).equals(after.get(row)))
			.mapToObj((row) -> Message.of(
					Outlook.isWorse(before.get(row), after.get(row)) ? "outlook.worsens" : "outlook.changes",
					labels().get(row), before.get(row), after.get(row)));
		Stream<Message> costs = findings().stream()
			.filter((one) -> fix.equals(fix(one)) || (fix(one) != null && fix.equals(this.patch.all())))
			.flatMap((one) -> one.costs().stream());
		return Stream.concat(figures, costs).toList();
	}

	/** What gets worse with all fixes, and why the generated files can lose more. */
	public List<Message> drawbacks() {
		Patch.Fix all = this.patch.all();
		Stream<Message> worse = (all != null)
				? effects(all).stream().filter((effect) -> !effect.key().equals("outlook.changes")) : Stream.of();
		boolean losesMore = this.ours != null && this.ours.dataLoss().key().equals("outlook.loss")
				&& Outlook.isWorse(this.outlook.dataLoss(), this.ours.dataLoss());
		return Stream.concat(worse, losesMore ? Stream.of(Message.of("note.our-lag")) : Stream.of()).toList();
	}

	/** Asks for a missing input. */
	public Message ask(Need need) {
		return (need == Need.UNREAD) ? this.unread : need.what();
	}

	public List<Verdict> findings() {
		return this.verdicts.stream().filter(Verdict::isFound).toList();
	}

	public List<Verdict> first() {
		return findings().stream().limit(FIRST).toList();
	}

	public List<Verdict> later() {
		return findings().stream().skip(FIRST).toList();
	}

	public List<Verdict> passed() {
		return this.verdicts.stream().filter(Verdict::isPassed).toList();
	}

	/** The checks that can't tell, by the first input that each lacks. */
	public Map<Need, List<Verdict>> unknown() {
		return this.verdicts.stream()
			.filter((one) -> !one.missing().isEmpty())
			.collect(Collectors.groupingBy((one) -> one.missing().get(0), TreeMap::new, Collectors.toList()));
	}

	/** Returns whether a finding keeps writes from resuming after a failover. */
	public boolean isStranded() {
		return this.outlook.leaderFailure().key().equals("outlook.stranded");
	}

	public String markdown() {
		StringOutput output = new StringOutput();
		TemplateEngine.createPrecompiled(null, ContentType.Plain, null, "dev.pghaadvisor.review")
			.render("review.jte", this, output);
		return output.toString().replaceAll("\n{3,}", "\n\n");
	}

}
