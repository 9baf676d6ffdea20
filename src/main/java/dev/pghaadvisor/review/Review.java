package dev.pghaadvisor.review;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.component.patroni.StrictMode;
import dev.pghaadvisor.forecast.ClusterFacts;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.report.Drawing;
import dev.pghaadvisor.review.check.ConfigChecks;
import dev.pghaadvisor.review.check.Need;
import dev.pghaadvisor.review.check.Verdict;
import dev.pghaadvisor.review.config.RestPath;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.SetupReader;
import dev.pghaadvisor.review.config.Versions;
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
 * @param notes what was skipped, and what the result assumes
 * @param ours the outlook with the generated files for the same answers
 * @param answers the wizard's answers that the files reveal
 */
public record Review(@Nullable Design design, @Nullable Drawing drawing, List<Verdict> verdicts,
		List<SetupReader.Recognised> files, List<Message> notes, Prediction prediction, Outlook outlook,
		@Nullable Outlook ours, Map<String, String> answers) {

	private static final int FIRST = 3;

	/**
	 * Reviews the uploads.
	 * @param ignored the ids of the checks to leave out
	 * @throws UnreadableInputException if no file can be reviewed, or a limit is exceeded
	 */
	public static Review of(Advisor advisor, List<Upload> uploads, Versions versions, Set<String> ignored) {
		SetupReader reader = new SetupReader(uploads);
		if (reader.recognised().isEmpty()) {
			throw new UnreadableInputException(
					reader.notes().isEmpty() ? List.of(Message.of("refusal.empty")) : reader.notes(), false);
		}
		Setup setup = reader.setup(versions);
		List<Verdict> all = ConfigChecks.ALL.stream().map((check) -> check.run(setup)).toList();
		Layout layout = Layout.of(setup);
		Prediction prediction = Prediction.of(setup, layout);
		Map<String, String> answers = answers(setup, layout, advisor.questionnaire());
		return new Review(layout.design().orElse(null), layout.drawing().orElse(null),
				all.stream()
					.filter((one) -> !ignored.contains(one.check().id()))
					.sorted(Comparator.comparing(Verdict::severity))
					.toList(),
				reader.recognised(), notes(reader, setup, layout), prediction,
				Outlook.of(prediction, found(all), waitsAtOnce(setup)), ours(advisor, answers, layout), answers);
	}

	/**
	 * The review doesn't read postgresql.base.conf, so it only recognises our callback.
	 */
	private static boolean waitsAtOnce(Setup setup) {
		return !setup.patroni().isEmpty() && setup.patroni()
			.stream()
			.allMatch((file) -> setup.postgresql(file, "callbacks/on_start").word().startsWith(StrictMode.CALLBACK));
	}

	private static Set<String> found(List<Verdict> verdicts) {
		return verdicts.stream().filter(Verdict::isFound).map((one) -> one.check().id()).collect(Collectors.toSet());
	}

	private static List<Message> notes(SetupReader reader, Setup setup, Layout layout) {
		List<Message> notes = new ArrayList<>(reader.notes());
		if (setup.shared().root().isSet() && !setup.shared().live()) {
			notes.add(Message.of("note.as-installed"));
		}
		if (setup.shared().whole() && layout.design().isEmpty()) {
			notes.add(Message.of("note.no-entry"));
		}
		if (setup.isDemo()) {
			notes.add(Message.of("note.demo"));
		}
		return notes;
	}

	private static Map<String, String> answers(Setup setup, Layout layout, Questionnaire questionnaire) {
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
		if (setup.haproxy()
			.stream()
			.flatMap((file) -> file.databases().stream())
			.anyMatch((proxy) -> proxy.checksHttp() && proxy.path() == RestPath.REPLICA)) {
			answers.put("read-scaling", "now");
		}
		if (!setup.pgbouncer().isEmpty()) {
			answers.put("routing", "pooling");
		}
		layout.vip().ifPresent((vip) -> answers.put("network", "same-l2"));
		// A custom rules folder can lack a question or an option.
		answers.entrySet()
			.removeIf((one) -> !questionnaire.asks(one.getKey())
					|| !questionnaire.question(one.getKey()).accepts(one.getValue()));
		return answers;
	}

	/** Compares with the same design, so that only the settings differ. */
	private static @Nullable Outlook ours(Advisor advisor, Map<String, String> answers, Layout layout) {
		Map<String, String> built = Map.of("size", (layout.proxied() ? Footprint.FULL_3 : Footprint.SIMPLE_3).id());
		ClusterPlan plan = advisor.consult(answers, built).plan();
		return (plan != null) ? Outlook
			.of(new Prediction(ClusterFacts.of(plan), plan.maximumLagOnFailover(), List.of()), Set.of(), true) : null;
	}

	public Message headline() {
		return Message.of("headline.design-" + ((this.design != null) ? this.design.id() : "unknown"));
	}

	public Message tally() {
		long passed = passed().size();
		return Message.of("headline.tally", findings().size(), passed,
				this.verdicts.size() - passed - findings().size());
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
		TemplateEngine.createPrecompiled(null, ContentType.Plain, null, "dev.pghaadvisor.review.jte")
			.render("review.jte", this, output);
		return output.toString().replaceAll("\n{3,}", "\n\n");
	}

}
