package dev.pghaadvisor.report.failures;

import java.util.Map;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.view.Recovery;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Worded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests the two tables of "When something fails". */
class RecoveryTests {

	private static final Advisor ADVISOR = new Advisor(RuleBook.bundled(), Measurements.bundled());

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					team=generalist | A disk fills up | {recovery.until-freed} | {recovery.help.load-alerts}
					workload=large&team=dba-on-call | Two hosts fail | {recovery.until-rebuilt} | {recovery.help.hardware}
					host-failures=two | More than two hosts fail | {recovery.until-rebuilt} | {recovery.help.hardware}
					layers=separate&failure-domains=separate | Two hosts such as pg1 and pg2 fail | {recovery.until-rebuilt} | {recovery.help.replace}
					hosts=one&workload=small | The server fails for good | {recovery.until-replaced} | {recovery.help.standby}
					hosts=one&backups=none | The server fails for good | {recovery.recreate} | {recovery.help.backups}
					""")
	void aRepairHasARowWithItsEndAndWhatHelps(String answers, String failure, @Worded String end, @Worded String help) {
		assertThat(report(answers).recovery().manual()).filteredOn((row) -> row.failure().english().equals(failure))
			.singleElement()
			.satisfies((row) -> {
				assertThat(row.takes()).hasToString(end);
				assertThat(row.helps()).hasToString(help);
			});
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			criticality=business | {limit.link-or-connections}
			criticality=lab | {limit.connections}
			""")
	void theOutagesThatNoFailoverEndsAreNamed(String answers, @Worded String note) {
		assertThat(report(answers).recovery().notes()).map(String::valueOf).contains(note);
	}

	@Test
	void aReplicaWithTheVirtualIpHasTheBoundOfTheDetails() {
		ReportView report = report("criticality=business");
		String bound = report.sides()
			.get(0)
			.forecasts()
			.stream()
			.filter((one) -> one.scenario().equals("lb_poweroff"))
			.findFirst()
			.orElseThrow()
			.figures()
			.atMost()
			.english();
		assertThat(report.recovery().automatic()).filteredOn((row) -> row.id().equals("replica_poweroff"))
			.singleElement()
			.satisfies((row) -> assertThat(row.atMost()).hasToString(bound));
	}

	@Test
	void aFailureThatStopsWritesIsNeverListedAsRecovered() {
		Recovery pair = report("rpo=zero&without-standby=stop&hosts=two-and-witness").recovery();
		assertThat(pair.automatic()).extracting(Recovery.Automatic::id).containsExactly("postgres_crash", "switchover");
		assertThat(pair.manual().get(0).failure().english()).endsWith("A host such as pg1 fails");
	}

	@Test
	void aLostSiteIsInOneOfTheTables() {
		Recovery three = report("sites=three").recovery();
		assertThat(three.automatic()).extracting(Recovery.Automatic::id).contains("site_cut");
		assertThat(three.manual()).noneMatch((row) -> row.failure().english().contains("site"));
		assertThat(report("sites=two").recovery().manual()).last()
			.extracting(Recovery.Manual::takes)
			.hasToString(said("recovery.until-promoted"));
		assertThat(report("hosts=two&backups=s3").recovery().manual()).last()
			.extracting(Recovery.Manual::takes)
			.hasToString(said("recovery.until-restored"));
	}

	@ParameterizedTest
	@CsvSource({ "none, {recovery.help.backups-elsewhere}", "own, {recovery.help.elsewhere}",
			"host, {recovery.help.backup-host-elsewhere}" })
	void onlyBackupsThatExistCanBeKeptElsewhere(String backups, @Worded String help) {
		assertThat(report("backups=" + backups).recovery().manual()).last()
			.extracting(Recovery.Manual::helps)
			.hasToString(help);
	}

	@Test
	void aMeasurementNamesTheLabsSizeAndLoadInsteadOfTheUsers() {
		Recovery large = report("workload=large&write-load=heavy").recovery();
		assertThat(large.automatic().get(0).usually().english()).matches("\\d+–\\d+ s [(]measured[)]");
		assertThat(large.basis().english()).contains(said("tested.load", 45, 10));
		assertThat(report("network=gcp").recovery().toString()).contains(said("tested.nothing"))
			.doesNotContain("(measured)");
	}

	private static ReportView report(String answers) {
		return new ReportWriter(ADVISOR).view(ADVISOR.consult(Recommendations.answers(answers), Map.of()));
	}

}
