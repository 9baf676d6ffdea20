package dev.pghaadvisor.report;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.report.change.Consequence;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Consequence}. */
class ConsequenceTests {

	private static final Pattern SETTING = Pattern
		.compile("([a-z]+(?:[-_][a-z]+)+) (?:is no longer set|is set to |\\S+ → )");

	private final Advisor advisor = Recommendations.ADVISOR;

	private final ReportWriter writer = new ReportWriter(this.advisor);

	@Test
	void listsTheEffectsOfADesignChange() {
		Consequence consequence = of(Recommendations.MONITORING, Map.of("criticality", "internal", "failover-errors",
				"tolerated", "layers", "separate", "availability", "99.99"));
		assertThat(consequence(Recommendations.MONITORING, "availability", "99.99").asked())
			.isEqualTo("What availability have you promised? “99.99%” instead of “99.9%”");
		assertThat(consequence.effect()).isEqualTo("led to the full design instead of the simple one.");
		assertThat(consequence.parts())
			.startsWith("3 → 8 hosts", "HAProxy is added", "worst-case write outage 47 → 42\u00a0s",
					"etcd moves to dedicated hosts")
			.contains("1 new reason")
			.last()
			.asString()
			.endsWith(" settings have different values");
		assertThat(consequence.details())
			.anyMatch((line) -> line.startsWith("New reason: Your availability target leaves little time"))
			.anyMatch((line) -> line.startsWith("New warning: The estimated availability is "))
			.anyMatch((line) -> line.startsWith("No longer a warning: "))
			.anyMatch((line) -> line.startsWith("Settings: ") && line.contains("shared_buffers 2816MB → 3GB, ")
					&& line.contains("max_parallel_workers is set to "));
	}

	@Test
	void revertingAnAnswerReportsTheOppositeEffects() {
		Map<String, String> full = Map.of("criticality", "internal", "failover-errors", "tolerated", "availability",
				"99.99", "layers", "separate");
		Consequence back = of(full, Recommendations.MONITORING);
		assertThat(back.effect()).isEqualTo("led to the simple design instead of the full one.");
		assertThat(back.parts()).startsWith("8 → 3 hosts", "no HAProxy").contains("1 reason fewer");
	}

	@Test
	void reportsThatAnAnswerChangesNothing() {
		Consequence consequence = consequence(Map.of(), "drivers", "single-host");
		assertThat(consequence.effect()).isEqualTo("changed nothing.");
		assertThat(consequence.details()).isEmpty();
	}

	@Test
	void summarisesMoreThanTwoChangedSettingsAsACount() {
		assertThat(consequence(Map.of(), "rto", "minutes").parts()).containsExactly("primary-start-timeout 60 → 300");
		Consequence five = consequence(Map.of(), "rto", "30s");
		assertThat(five.effect()).isEqualTo("kept the full design.");
		assertThat(five.parts()).startsWith("worst-case write outage 45 → 35\u00a0s")
			.endsWith("5 settings have different values");
		assertThat(five.details()).contains("Settings: loop-wait 10 → 5, primary-start-timeout 60 → 30, "
				+ "retry-timeout 10 → 5, ttl 30 → 20, max_standby_streaming_delay 30s → 5s.");
	}

	@ParameterizedTest
	@ValueSource(strings = { "five", "three" })
	void reportsThatEtcdMovesToTheDatabaseHosts(String hosts) {
		Map<String, String> eight = Map.of("layers", "separate");
		Map<String, String> fewer = new HashMap<>(eight);
		fewer.put("hosts", hosts);
		assertThat(of(eight, fewer).parts().toString()).contains("8 → ", "etcd moves onto the database hosts");
		assertThat(of(fewer, eight).parts().toString()).contains(" → 8 hosts", "etcd moves to dedicated hosts");
	}

	@Test
	void omitsEtcdIfItsPlacementIsUnchanged() {
		assertThat(consequence(Map.of(), "rto", "30s").parts().toString()).doesNotContain("etcd");
	}

	@Test
	void explainsWhyAnAnswerRulesOutEveryDesign() {
		Consequence consequence = consequence(Map.of("host-failures", "two"), "hosts", "two");
		assertThat(consequence.asked()).isEqualTo("How many hosts can you use? “Two” instead of “As needed”");
		assertThat(consequence.effect())
			.isEqualTo("ruled out every design: Two database hosts can't survive the failure of both.");
	}

	@Test
	void showsTheDesignThatAnAnswerUnblocks() {
		assertThat(consequence(Map.of("platform", "kubernetes"), "platform", "debian-13").effect())
			.isEqualTo("made the full design possible, with 3 hosts.");
		assertThat(of(Map.of("hosts", "two", "host-failures", "two"), Map.of("layers", "separate")).effect())
			.isEqualTo("made the full design possible, with 8 hosts.");
	}

	@Test
	void reportsWhenAdviceStaysBlocked() {
		assertThat(consequence(Map.of("hosts", "two", "host-failures", "two"), "storage", "nvme").effect())
			.isEqualTo("changed nothing: there is still no suitable design.");
		Consequence other = consequence(Map.of("hosts", "two", "host-failures", "two"), "hosts", "three");
		assertThat(other.effect()).isEqualTo("changed the blockers, but there is still no suitable design.");
		assertThat(other.details()).anyMatch((line) -> line.startsWith("New blocker: "))
			.anyMatch((line) -> line.startsWith("No longer a blocker: Two database hosts can't survive"));
	}

	@Test
	void reportsAChangedEntryPoint() {
		assertThat(consequence(Map.of("criticality", "internal"), "network", "aws").parts()).containsExactly(
				"no Keepalived", "clients connect through the cloud's load balancer",
				"worst-case write outage 47 → 55\u00a0s", "1 new reason", "3 new warnings");
	}

	@Test
	void notSureChangesOnlyTheAnswer() {
		Consequence consequence = consequence(Map.of(), "criticality", "not-sure");
		assertThat(consequence.asked()).endsWith("“Not sure” instead of “Business application”");
		assertThat(consequence.effect()).isEqualTo("changed nothing.");
	}

	@Test
	void summarisesMoreThanTwoChangedAnswersAsACount() {
		assertThat(of(Map.of(), Map.of("rto", "30s", "storage", "nvme")).asked())
			.isEqualTo("How long can writes be down after a host fails? “30 seconds” instead of “60 seconds” and "
					+ "What storage do the database hosts have? “NVMe” instead of “SSD”");
		assertThat(of(Map.of(), Recommendations.SHOP).asked()).isEqualTo("5 changed answers");
	}

	@Test
	void isEmptyIfNoAnswerChanged() {
		assertThat(Consequence.between(Recommendations.full().evaluation(), Recommendations.full().evaluation()))
			.isEmpty();
	}

	private Consequence consequence(Map<String, String> before, String question, String option) {
		Map<String, String> after = new HashMap<>(before);
		after.put(question, option);
		return of(before, after);
	}

	private Consequence of(Map<String, String> before, Map<String, String> after) {
		return Consequence.between(this.advisor.evaluate(before, Map.of()), this.advisor.evaluate(after, Map.of()))
			.orElseThrow();
	}

	@Test
	@Exhaustive
	void neverMentionsInternalRuleSettings() {
		List<Map<String, String>> starts = List.of(Map.of("criticality", "revenue", "workload", "small"),
				Recommendations.SHOP);
		String files = Stream.of(Recommendations.simple(), Recommendations.full())
			.flatMap((one) -> this.writer.bundle(one).files().values().stream())
			.filter((file) -> file.path().startsWith("hosts/"))
			.map(BundleFile::text)
			.collect(Collectors.joining());
		Set<String> rules = Recommendations.simple().advice().settings().asMap().keySet();
		Set<String> unknown = new TreeSet<>();
		for (Map<String, String> start : starts) {
			this.advisor.questionnaire()
				.questions()
				.forEach((question) -> question.options()
					.forEach((option) -> settings(start, question.id(), option.id())
						.filter((name) -> rules.contains(name) && !files.contains(name.replace('-', '_')))
						.forEach(unknown::add)));
		}
		assertThat(unknown).isEmpty();
	}

	private Stream<String> settings(Map<String, String> before, String question, String option) {
		Map<String, String> after = new HashMap<>(before);
		after.put(question, option);
		return Consequence.between(this.advisor.evaluate(before, Map.of()), this.advisor.evaluate(after, Map.of()))
			.stream()
			.flatMap((one) -> SETTING.matcher(one.parts() + " " + String.join(" ", one.details())).results())
			.map((match) -> match.group(1));
	}

}
