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
	@CsvSource(delimiter = '|', textBlock = """
			team=generalist | The disks fill up, or two hosts fail | 16 h | {recovery.help.on-call:1 h}
			team=none | The disks fill up, or two hosts fail | 73 h | {recovery.help.on-call:1 h}
			team=dba-on-call | The disks fill up, or two hosts fail | 1 h | {recovery.help.load-alerts}
			host-failures=two | more than two hosts fail | 16 h | {recovery.help.on-call:1 h}
			layers=separate | two hosts such as pg1 and pg2 fail | 16 h | {recovery.help.on-call:1 h}
			failure-domains=shared | two hosts fail | 19 h | {recovery.help.on-call:4 h}
			hosts=one&workload=small | The server fails for good | 19 h | {recovery.help.on-call:4 h}
			hosts=one&backups=none | The server fails for good | 168 h | {recovery.help.backups}
			""")
	void aRepairHasARowWithItsTimeAndWhatHelps(String answers, String failure, String time, @Worded String help) {
		ReportView report = report(answers);
		assertThat(report.recovery().manual()).filteredOn((row) -> row.failure().english().endsWith(failure))
			.singleElement()
			.satisfies((row) -> {
				assertThat(row.takes().english()).startsWith("about " + time + " (assumed)");
				assertThat(row.helps()).hasToString(help);
			});

	}

	@Test
	void aFailureThatStopsWritesIsNeverListedAsRecovered() {
		Recovery pair = report("rpo=zero&without-standby=stop&hosts=two-and-witness").recovery();
		assertThat(pair.automatic()).extracting(Recovery.Automatic::id).containsExactly("postgres_crash", "switchover");
		assertThat(pair.manual().get(0).failure().english()).endsWith("a host such as pg1 fails");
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
