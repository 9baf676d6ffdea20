package dev.pghaadvisor.report.verdict;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.document.Brief;
import dev.pghaadvisor.report.document.Markdown;
import dev.pghaadvisor.report.view.HaproxyAnswer;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Preset;
import dev.pghaadvisor.rules.Situation;
import org.junit.jupiter.api.Test;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests what a report says about HAProxy, and that people can finish it. */
class HaproxyAnswerTests {

	private static final Advisor ADVISOR = Recommendations.ADVISOR;

	private static final ReportWriter WRITER = new ReportWriter(ADVISOR);

	private static final List<Recommendation> ALL = Stream
		.concat(ADVISOR.ruleBook().presets().stream().map(Preset::answers),
				ADVISOR.ruleBook().situations().stream().map(Situation::answers))
		.map((answers) -> ADVISOR.consult(answers, Map.of()))
		.filter(Recommendation::hasBundle)
		.toList();

	private static ReportView view(Map<String, String> answers, Map<String, ?> inventory) {
		return WRITER.view(ADVISOR.consult(answers, inventory));
	}

	@Test
	void theAnswerMatchesTheDesignAndEachFlipReversesIt() {
		assertThat(ALL).isNotEmpty().allSatisfy((one) -> {
			HaproxyAnswer answer = WRITER.view(one).decision().haproxy();
			Design design = one.plan().shape().design();
			assertThat(answer.title().key())
				.isIn((design == Design.FULL) ? List.of("haproxy.need", "haproxy.recommend") : List.of("haproxy.no"));
			assertThat(answer.flips()).hasSizeLessThanOrEqualTo(3)
				.allSatisfy((flip) -> assertThat(ADVISOR.evaluate(flip.answers(), Map.of()).advice().design())
					.isEqualTo(design.other()));
		});
	}

	@Test
	void aLabLearnsThatReadsWouldNeedHaproxyAndGetsNoRedWarning() {
		ReportView lab = view(ADVISOR.ruleBook().presets().get(0).answers(), Map.of());
		assertThat(lab.decision().haproxy().flips().get(0).condition())
			.hasToString(said("haproxy.if.read-scaling.now"));
		assertThat(new Brief(lab).urgent()).isEmpty();
		assertThat(new Brief(lab).notes()).extracting(ReportView.Notice::rule)
			.contains("backups-by-hand", "nobody-on-duty");
		assertThat(new Brief(view(Map.of("criticality", "internal", "backups", "none"), Map.of())).urgent())
			.isNotEmpty();
	}

	@Test
	void aNeedIsToldFromAJudgement() {
		HaproxyAnswer reads = view(Map.of("read-scaling", "now"), Map.of()).decision().haproxy();
		assertThat(reads.title() + " " + reads.effect()).startsWith(said("haproxy.need"))
			.contains(said("gain.read-port"));
		for (String answer : List.of("criticality=business", "criticality=mission-critical", "workload=large",
				"failover-errors=not-tolerated")) {
			ReportView view = view(Recommendations.answers(answer), Map.of());
			HaproxyAnswer haproxy = view.decision().haproxy();
			assertThat(haproxy.title() + " " + view.why() + haproxy.effect()).startsWith(said("haproxy.recommend"))
				.contains(said("gain.power-loss"))
				.doesNotContain("read", "grow");
		}
	}

	@Test
	void aWayToSkipHaproxyChangesOneAnswerThatTheUserLeftOpen() {
		Map<String, String> answers = Recommendations.answers("criticality=mission-critical&drivers=single-host");
		assertThat(view(answers, Map.of()).decision().haproxy().flips())
			.extracting((flip) -> flip.condition().english())
			.containsExactly(said("haproxy.if.load-balancer.existing"));
	}

	@Test
	void aChosenDesignDoesNotChangeTheAnswer() {
		assertThat(view(Map.of("criticality", "lab"), Map.of("design", "full")).decision().haproxy().title())
			.hasToString(said("haproxy.optional"));
		assertThat(view(Map.of(), Map.of("design", "simple")).decision().haproxy().title())
			.hasToString(said("haproxy.add-elsewhere"));
	}

	@Test
	void theAnswerOnlyClaimsASpeedThatTheForecastsShow() {
		assertThat(view(Map.of(), Map.of()).decision().haproxy().effect().english())
			.contains(said("price.shared.as-long"));
		assertThat(
				view(Map.of("network", "aws", "routing", "advanced"), Map.of()).decision().haproxy().effect().english())
			.containsPattern("shortens a failover by \\d+ s");
		assertThat(view(Map.of("network", "aws"), Map.of()).decision().haproxy().flips())
			.noneMatch((flip) -> "routed".equals(flip.answers().get("network")));
	}

	@Test
	void theComparisonFollowsTheEntryPointAndCountsBothSites() {
		assertThat(view(Map.of("network", "other-cloud"), Map.of()).comparison())
			.flatExtracting(ReportView.Contrast::cells)
			.contains(said("contrast.reads.balancer"))
			.noneMatch((cell) -> cell.contains("virtual IP"));
		assertThat(ALL).filteredOn((one) -> !one.plan().shape().single()).allSatisfy((one) -> {
			ReportView view = WRITER.view(one);
			assertThat(view.comparison().get(view.comparison().size() - 1).cells().get(0)).as(one.given().toString())
				.startsWith(view.machines().size() + " machines");
		});
	}

	@Test
	void commandsAreCode() {
		assertThat(Markdown.prose("Run ansible-playbook drill.yml -e really=yes. See STANDBY.md, not a_b."))
			.isEqualTo("Run `ansible-playbook drill.yml -e really=yes`. See `STANDBY.md`, not a\\_b.");
	}

}
