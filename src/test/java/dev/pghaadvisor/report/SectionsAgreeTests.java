package dev.pghaadvisor.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.advice.SeededAnswers;
import dev.pghaadvisor.forecast.requirement.Shortfalls;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.report.view.Decision;
import dev.pghaadvisor.report.view.DowntimeChart;
import dev.pghaadvisor.report.view.Recovery;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.support.Sentences;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;

import static dev.pghaadvisor.advice.Recommendations.ADVISOR;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the sections of seeded reports with each other, by their keys and arguments.
 */
class SectionsAgreeTests {

	private static final ReportWriter WRITER = new ReportWriter(ADVISOR);

	/** Random answers rarely lead to these. */
	private static final List<String> RARE = List.of("backups=s3", "network=aws", "hosts=two&rto=hour&backups=own",
			"hosts=two&rto=hour&team=dba-on-call", "hosts=one&rto=hour", "team=dba-on-call&workload=large",
			"without-standby=continue&sites=distant", "hosts=two-and-witness",
			"criticality=internal&drivers=multi-host");

	private static final List<Case> CASES = cases();

	private static List<Case> cases() {
		List<Map<String, String>> answers = new ArrayList<>();
		RARE.forEach((query) -> answers.add(Recommendations.answers(query)));
		Random random = SeededAnswers.random(1);
		Stream.generate(() -> SeededAnswers.next(random)).limit(Sweep.cases(150, 1500)).forEach(answers::add);
		return answers.stream().flatMap((one) -> Case.of(one).stream()).toList();
	}

	@Test
	void noLimitIsMetBesideALongerOutage() {
		for (Case one : CASES) {
			if (one.meets("rto")) {
				int allowed = Shortfalls.allowedOutage(one.answers());
				one.bound("outage")
					.ifPresent((worst) -> assertThat(number(worst, 0)).as(one.name()).isLessThanOrEqualTo(allowed));
				Stream.of("recovery.if.first-server", "recovery.if.server")
					.flatMap((failure) -> one.row(failure).stream())
					.forEach((row) -> assertThat(seconds(part(row.takes(), 0))).as(one.name())
						.isLessThanOrEqualTo(allowed));
			}
		}
	}

	@Test
	void noLimitIsMetBesideALargerLoss() {
		for (Case one : CASES) {
			if (one.meets("rpo")) {
				int allowed = Shortfalls.allowedLoss(one.answers());
				one.lossBound()
					.ifPresent((worst) -> assertThat(number(worst, 0)).as(one.name()).isLessThanOrEqualTo(allowed));
				assertThat(one.view().tiles()).as(one.name())
					.noneMatch((tile) -> tile.id().endsWith("loss") && tile.missed());
			}
		}
	}

	@Test
	void noRowAsksForWhatTheClusterHas() {
		for (Case one : CASES) {
			List<String> helps = one.view()
				.recovery()
				.manual()
				.stream()
				.map((row) -> row.helps().key().replace("recovery.help.", ""))
				.toList();
			Map<String, Boolean> has = Map.of("elsewhere", one.plan().shape().addOns().s3(), "backup-host-elsewhere",
					one.plan().shape().addOns().s3(), "backups", one.plan().shape().addOns().backedUp(),
					"backups-elsewhere", one.plan().shape().addOns().backedUp(), "watch-space",
					one.plan().shape().addOns().monitoring(), "standby", OtherSite.of(one.plan()).isPresent(),
					"hardware", one.answers().is("failure-domains", "separate"));
			has.keySet().forEach((key) -> assertThat(Message.find("recovery.help." + key)).isPresent());
			assertThat(helps).as(one.name()).noneMatch((key) -> has.getOrDefault(key, false));
		}
	}

	@Test
	void noRemedyAsksForTheAnswersThatTheReportHas() {
		for (Case one : CASES) {
			Stream<ReportView.Fix> ofVerdicts = one.view().decision().unmet().stream().map(Decision.Verdict::fix);
			Stream<ReportView.Fix> ofRisks = one.view().warnings().stream().map(ReportView.Notice::fix);
			assertThat(Stream.concat(ofVerdicts, ofRisks)).as(one.name())
				.noneMatch((fix) -> fix != null && Recommendations.answers(fix.query()).equals(one.given()));
		}
	}

	@Test
	void theWorstOutageIsTheSameInTheTileTheVerdictAndTheTable() {
		for (Case one : CASES) {
			one.bound("outage").ifPresent((worst) -> {
				long seconds = number(worst, 0);
				one.verdict("rto")
					.filter(Decision.Verdict::met)
					.ifPresent((met) -> assertThat(number(first(met.reason()), 0)).as(one.name()).isEqualTo(seconds));
				assertThat(one.view().recovery().automatic()).as(one.name())
					.filteredOn((row) -> row.id().equals("leader_poweroff"))
					.allMatch((row) -> row.atMost().english().equals(Sentences.said("designs.seconds", seconds)));
			});
		}
	}

	@Test
	void aRestoreHasOneTimeAndNamesItsLink() {
		for (Case one : CASES) {
			one.tile("restore").ifPresent((tile) -> {
				Message takes = one.row("recovery.if.deleted").orElseThrow().takes();
				assertThat(takes.arguments()).as(one.name()).hasSizeGreaterThan(1);
				assertThat(tile.value().english()).as(one.name()).isEqualTo("≈ " + part(takes, 0));
			});
		}
	}

	@Test
	void aLossThatNeedsASecondFailureHasItsBoundInTheDetailsOnly() {
		List<Case> rare = CASES.stream()
			.filter((one) -> one.bound("loss").filter((bound) -> bound.key().equals("tile.second-failure")).isPresent())
			.toList();
		assertThat(rare).isNotEmpty()
			.allSatisfy((one) -> assertThat(one.lossBound()).as(one.name())
				.get()
				.extracting(Message::key)
				.isEqualTo("limit.rare-loss"));
	}

	/**
	 * A limit that is out of reach buys no machine, so a looser one can get a faster
	 * cluster.
	 */
	@Test
	void aStricterLimitOnOutagesOnlyGetsAWorseBoundBesideAnOfferOfTheBetterOne() {
		for (Case one : Sweep.of(60, CASES)) {
			List<Case> stricterFirst = Stream.of("30s", "45s", "60s")
				.flatMap((limit) -> one.with("rto", limit).stream())
				.filter((other) -> other.bound("outage").isPresent())
				.toList();
			for (int place = 0; place < stricterFirst.size(); place++) {
				Case strict = stricterFirst.get(place);
				long best = stricterFirst.stream().skip(place).mapToLong(Case::outage).min().orElseThrow();
				if (best < strict.outage()) {
					assertThat(strict.verdict("rto")
						.map(Decision.Verdict::fix)
						.flatMap((offer) -> Case.of(Recommendations.answers(offer.query())))).as(strict.name())
						.hasValueSatisfying((offered) -> assertThat(offered.outage()).isLessThanOrEqualTo(best));
				}
			}
		}
	}

	@Test
	void theChartHasTheFiguresOfTheTiles() {
		for (Case one : CASES) {
			assertThat(one.view().chart().bars()).as(one.name())
				.hasSizeBetween(3, 5)
				.filteredOn(DowntimeChart.Bar::own)
				.extracting(DowntimeChart.Bar::downtime)
				.containsExactly(one.tile("availability").orElseThrow().value());
		}
	}

	private static Message first(Message sentences) {
		return sentences.key().equals("sentences") ? first(part(sentences, 0)) : sentences;
	}

	private static Message part(Message message, int place) {
		return (Message) message.arguments().get(place);
	}

	private static long number(Message message, int place) {
		return ((Number) message.arguments().get(place)).longValue();
	}

	private static long seconds(Message duration) {
		return number(duration, 0) * (duration.key().equals("recovery.hours") ? 3600 : 60);
	}

	private record Case(Map<String, String> given, ClusterPlan plan, ReportView view) {

		static Optional<Case> of(Map<String, String> given) {
			Recommendation advice = ADVISOR.consult(given, Map.of());
			return Optional.ofNullable(advice.plan()).map((plan) -> new Case(given, plan, WRITER.view(advice)));
		}

		Optional<Case> with(String question, String option) {
			Map<String, String> changed = new HashMap<>(this.given);
			changed.put(question, option);
			return of(changed);
		}

		String name() {
			return ReportView.query(this.given).replace("%", "%%");
		}

		Answers answers() {
			return this.plan.advice().answers();
		}

		Optional<Decision.Verdict> verdict(String question) {
			return this.view.decision()
				.requirements()
				.stream()
				.filter((one) -> one.question().equals(question))
				.findFirst();
		}

		Optional<Message> lossBound() {
			return Stream.concat(bound("loss").stream(), this.view.decision().limits().stream())
				.filter((one) -> List.of("tile.loss-bound", "limit.rare-loss").contains(one.key()))
				.findFirst();
		}

		boolean meets(String question) {
			return verdict(question).filter(Decision.Verdict::met).isPresent();
		}

		Optional<ReportView.Tile> tile(String id) {
			return this.view.tiles().stream().filter((tile) -> tile.id().equals(id)).findFirst();
		}

		Optional<Message> bound(String tile) {
			return tile(tile).map(ReportView.Tile::bound);
		}

		long outage() {
			return number(bound("outage").orElseThrow(), 0);
		}

		Optional<Recovery.Manual> row(String failure) {
			return this.view.recovery()
				.manual()
				.stream()
				.filter((row) -> row.failure().key().equals(failure))
				.findFirst();
		}

	}

}
