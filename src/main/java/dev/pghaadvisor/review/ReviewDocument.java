package dev.pghaadvisor.review;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.review.check.ConfigCheck;
import dev.pghaadvisor.review.check.Quote;
import dev.pghaadvisor.review.check.Verdict;
import dev.pghaadvisor.review.config.SetupReader;
import dev.pghaadvisor.review.path.Link;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * A review as JSON, for the API and the command line.
 *
 * @param design simple or full, or null if no file shows an entry point
 * @param unknown the checks that can't tell
 * @param forecast null if a setting that it needs is unknown
 * @param clusters the four answers for each cluster
 * @param patch all fixes as one unified diff, or empty
 * @param notApplicable the checks of things that the cluster lacks
 */
public record ReviewDocument(@Nullable String design, List<ReviewFinding> findings, List<ReviewUnknown> unknown,
		List<String> passed, @Nullable ReviewForecast forecast, List<SetupReader.Recognised> files, List<String> notes,
		Map<String, String> answers, List<ReviewCluster> clusters, List<ReviewFix> fixes, String patch,
		List<String> notApplicable) {

	public static ReviewDocument of(Review review) {
		return new ReviewDocument((review.design() != null) ? review.design().id() : null,
				review.findings()
					.stream()
					.flatMap((one) -> one.places().stream().map((place) -> ReviewFinding.of(one.check(), place)))
					.toList(),
				review.unknown()
					.values()
					.stream()
					.flatMap(List::stream)
					.map((one) -> new ReviewUnknown(one.check().id(),
							one.missing().stream().map((need) -> review.ask(need).english()).toList()))
					.toList(),
				review.passed().stream().map((one) -> one.check().id()).toList(),
				review.prediction()
					.of(Scenario.LEADER_POWEROFF)
					.map((lost) -> ReviewForecast.of(review, lost))
					.orElse(null),
				review.files(),
				Stream.concat(review.skipped().stream(), review.notes().stream()).map(Message::english).toList(),
				review.answers(),
				review.clusters()
					.stream()
					.map((one) -> new ReviewCluster(one.name(), one.answers().stream().map(ReviewAnswer::of).toList()))
					.toList(),
				review.patch()
					.fixes()
					.entrySet()
					.stream()
					.map((one) -> new ReviewFix(one.getKey(), one.getValue().diff(), one.getValue().commands(),
							review.effects(one.getValue()).stream().map(Message::english).toList()))
					.toList(),
				review.patch().text((file) -> true),
				review.verdicts().stream().filter((one) -> !one.applies()).map((one) -> one.check().id()).toList());
	}

	/** A cluster by its scope, which is empty if no file states it. */
	public record ReviewCluster(String name, List<ReviewAnswer> questions) {
	}

	/**
	 * @param question failover, commit-loss, restore or stranger
	 * @param answer yes, no or unknown
	 * @param lines the lines that decide the answer
	 */
	public record ReviewAnswer(String question, String answer, String reason, List<String> conditions,
			List<Quote> lines) {

		static ReviewAnswer of(QuestionVerdict answer) {
			return new ReviewAnswer(answer.question().id(), answer.reply().id(), answer.reason().english(),
					answer.conditions().stream().map(Message::english).toList(), answer.lines());
		}

	}

	/**
	 * A fix that passed a second review.
	 *
	 * @param effects the figures of the forecast that change
	 */
	public record ReviewFix(String check, String diff, List<String> commands, List<String> effects) {
	}

	/**
	 * One place where a check fired.
	 *
	 * @param against the line that it disagrees with, if there is one
	 */
	public record ReviewFinding(String check, String severity, String file, int line, String text, String title,
			String consequence, String fix, String corrected, String apply, String source, List<Quote> against) {

		static ReviewFinding of(ConfigCheck check, Verdict.Place place) {
			return new ReviewFinding(check.id(), place.severity().id(), place.file(), place.line(), place.text(),
					check.title().english(), consequence(check, place).english(), check.fix().english(),
					place.corrected(), check.remedy().how().english(), check.source(), place.against());
		}

		/** A rejected line's own reason already says what the program does with it. */
		private static Message consequence(ConfigCheck check, Verdict.Place place) {
			return (check.id().equals(Link.REJECTED) && !place.why().equals(Message.NONE)) ? place.why()
					: place.why().then(check.consequence());
		}

	}

	/** A check with the inputs that it lacks. */
	public record ReviewUnknown(String check, List<String> missing) {
	}

	/**
	 * The write outage if the leader's host fails, in seconds.
	 *
	 * @param unbounded whether someone has to repair the cluster first
	 */
	public record ReviewForecast(double best, double expected, double worst, boolean unbounded, boolean synchronous,
			String outage, String dataLoss, List<ReviewBasis> basis) {

		static ReviewForecast of(Review review, Forecast lost) {
			return new ReviewForecast(lost.best(), lost.expected(), lost.worst(),
					lost.unbounded() || review.isStranded(),
					Objects.requireNonNull(review.prediction().facts()).synchronous().on(),
					review.outlook().leaderFailure().english(), review.outlook().dataLoss().english(),
					review.prediction()
						.basis()
						.stream()
						.map((one) -> new ReviewBasis(one.name(), one.value(), one.origin().id(), one.file(),
								one.line()))
						.toList());
		}

	}

	/** An input of the forecast, which is stated or defaulted. */
	public record ReviewBasis(String name, String value, String origin, String file, int line) {
	}

}
